package io.windlass.edge.node.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The measure of a mailbox is the bytes that wait in it. */
class MailboxTest {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final List<String> received = new ArrayList<>();

    /** A loop that runs when it is told to. */
    private final Loop loop = new Loop() {
        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public void schedule(Runnable task, long delayNanos) {
            throw new AssertionError("a mailbox has no timer");
        }
    };

    private final Mailbox<String> mailbox = new Mailbox<>(loop, 10, String::length, received::add, () -> {});

    @Test
    void aMessageIsRefusedWhileTooManyBytesWait() {
        assertTrue(mailbox.offer("1234"));
        assertTrue(mailbox.offer("56789"));
        assertTrue(mailbox.offer("more than there is room for"));
        assertFalse(mailbox.offer("x"));
        runLoop();
        assertEquals(List.of("1234", "56789", "more than there is room for"), received);
        assertTrue(mailbox.offer("x"));
        runLoop();
        assertEquals(4, received.size());
    }

    @Test
    void aBatchThatFillsItLeavesAnEighthToSmallMessages() {
        Mailbox<String> wide = new Mailbox<>(loop, 80, String::length, received::add, () -> {});
        String batch = "x".repeat(100_000);
        assertTrue(wide.offer(batch));

        assertFalse(wide.offer(batch));
        assertTrue(wide.offer("ten bytes."));
        assertFalse(wide.offer("x"));
    }

    @Test
    void whatWasTakenInBeforeComesThroughAFullMailbox() {
        assertTrue(mailbox.offer("all of the ten"));
        mailbox.put("an answer");
        assertFalse(mailbox.offer("a question"));
        runLoop();
        assertEquals(List.of("all of the ten", "an answer"), received);
    }

    @Test
    void anExceptionOverOneMessageKeepsNoOtherFromComing() {
        // given a receiver that throws at some messages
        List<String> good = new ArrayList<>();
        Mailbox<String> faulty = new Mailbox<>(
                loop,
                10,
                String::length,
                message -> {
                    if (message.startsWith("bad")) {
                        throw new IllegalStateException(message);
                    }
                    good.add(message);
                },
                () -> {});
        // when
        assertTrue(faulty.offer("bad one"));
        assertTrue(faulty.offer("good one"));
        assertFalse(faulty.offer("too much"));
        runLoop();
        // then the others have come, and there is room again
        assertEquals(List.of("good one"), good);
        assertTrue(faulty.offer("good again"));
    }

    private void runLoop() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }
}
