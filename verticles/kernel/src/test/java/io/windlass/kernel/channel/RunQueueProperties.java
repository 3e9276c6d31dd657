package io.windlass.kernel.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.packed.Run;
import java.util.Optional;
import java.util.Random;

/**
 * A queue that loses frames, overflows and begins anew, against a log whose steps have the
 * sequences 3, 6, 9 and so on. The receiver must get each step, never behind a gap.
 */
class RunQueueProperties {
    private static final int SPACING = 3;
    private static final int READ_STEPS = 7;
    private static final byte[] BODY = new byte[20_000];

    private RunQueue queue = new RunQueue();
    private long sent;
    private long received;
    private long reads;

    @Seeds(10)
    void everyStepArrivesInOrder(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 12; round++) {
            for (int frames = random.nextInt(40); frames > 0; frames--) {
                Run run = run(sent, sent + SPACING * (1L + random.nextInt(9)));
                sent = run.last();
                if (random.nextInt(10) > 0) {
                    queue.add(run);
                }
            }
            if (random.nextInt(4) == 0) {
                queue = new RunQueue();
            }
            for (int turns = random.nextInt(30); turns > 0; turns--) {
                turn(random.nextInt(5) > 0);
            }
        }
        long backlog = (sent - received) / SPACING;
        reads = 0;
        for (long turns = 3 * backlog; turns > 0; turns--) {
            turn(true);
        }
        assertEquals(sent, received);
        assertTrue(reads <= 2 * backlog + READ_STEPS, () -> reads + " reads for " + backlog + " steps");
    }

    private void turn(boolean isAnswered) {
        Optional<Run> next = queue.next();
        if (next.isPresent()) {
            Run run = next.get();
            assertTrue(run.previous(0) <= received && run.bytes().length <= 1 << 19, run::toString);
            assertEquals(run(run.previous(0), run.last()), run);
            received = Math.max(received, run.last());
        } else if (queue.taken() == received && received < sent) {
            long last = queue.missing(sent);
            Run read = run(Math.max(received, last - SPACING * READ_STEPS), last);
            reads += read.count();
            queue.found(read);
        }
        if (isAnswered) {
            queue.confirm(received);
        }
    }

    private static Run run(long previous, long last) {
        Run.Writer writer = new Run.Writer(1, previous);
        for (long sequence = previous + SPACING; sequence <= last; sequence += SPACING) {
            writer.add(sequence, -sequence, sink -> sink.raw(BODY));
        }
        return writer.finish();
    }
}
