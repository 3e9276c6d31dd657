package io.windlass.kernel.channel;

import io.windlass.kernel.packed.Run;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The committed steps for one partition that it is not known to have taken, as far as they are in
 * memory. The log has all of them.
 *
 * <pre>
 *   taken | missing: in the log only | run | run | missing | run |  sent
 *               ^ marks
 * </pre>
 */
final class RunQueue {
    /** The bytes from which on further runs are left to the log. */
    private static final int QUEUED_BYTES = 2 << 20;

    /** The bytes up to which runs are joined into one message. */
    private static final int MESSAGE_BYTES = 1 << 19;

    private final ArrayDeque<Run> runs = new ArrayDeque<>();

    /** Steps that a walk back through the log has passed, the oldest first. */
    private final ArrayDeque<Long> marks = new ArrayDeque<>();

    private int bytes;
    private long taken;

    /** The sequence of the newest step that the receiver has committed, or an older one. */
    long taken() {
        return taken;
    }

    /** Appends the run of a frame, if there is room for it. */
    void add(Run run) {
        if (bytes < QUEUED_BYTES && run.last() > taken) {
            runs.add(run);
            bytes += run.bytes().length;
        }
    }

    /** Forgets the steps up to {@code sequence}, which the receiver has committed. */
    void confirm(long sequence) {
        taken = Math.max(taken, sequence);
        while (!runs.isEmpty() && runs.element().last() <= taken) {
            bytes -= runs.remove().bytes().length;
        }
        while (!marks.isEmpty() && marks.element() <= taken) {
            marks.remove();
        }
    }

    /** The next message; empty if its first step is not in memory. */
    Optional<Run> next() {
        return after(taken);
    }

    /** The message that follows the step at {@code sequence}; empty if its first step is not in memory. */
    Optional<Run> after(long sequence) {
        List<Run> some = new ArrayList<>();
        long last = sequence;
        int size = 0;
        for (Run run : runs) {
            if (run.last() <= sequence) {
                continue;
            }
            size += run.bytes().length;
            boolean goesOn =
                    some.isEmpty() ? run.previous(0) <= last : run.previous(0) == last && size <= MESSAGE_BYTES;
            if (!goesOn) {
                break;
            }
            some.add(run);
            last = run.last();
        }
        return some.isEmpty() ? Optional.empty() : Optional.of(Run.join(some));
    }

    /**
     * The step from which to walk back towards the missing ones; {@code sent} is the newest of all.
     */
    long missing(long sent) {
        long newest = runs.isEmpty() ? sent : runs.element().previous(0);
        return marks.isEmpty() ? newest : Math.min(newest, marks.element());
    }

    /** Takes the steps that were read back from {@link #missing}. */
    void found(Run run) {
        if (run.previous(0) > taken) {
            marks.addFirst(run.previous(0));
        } else if (run.last() > taken) {
            runs.addFirst(run);
            bytes += run.bytes().length;
        }
    }
}
