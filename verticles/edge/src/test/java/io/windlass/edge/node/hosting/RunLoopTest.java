package io.windlass.edge.node.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.ports.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The tasks of a partition's run end with it, and their exceptions are reported. */
class RunLoopTest {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();

    /** A loop that runs when it is told to. */
    private final Loop below = new Loop() {
        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public void schedule(Runnable task, long delayNanos) {
            timers.add(task);
        }
    };

    private final RunLoop loop = new RunLoop(below, bug -> done.add("bug: " + bug.getMessage()));

    @Test
    void anExceptionOfATaskIsToldAndTheNextTaskRuns() {
        loop.execute(() -> fail("now"));
        loop.execute(() -> done.add("next"));
        loop.schedule(() -> fail("later"), 1);
        tasks.forEach(Runnable::run);
        timers.forEach(Runnable::run);
        assertEquals(List.of("bug: now", "next", "bug: later"), done);
    }

    @Test
    void afterTheEndNoTimerRunsButAnswersStillComeHome() {
        loop.schedule(() -> done.add("timer"), 1);
        loop.end();
        loop.schedule(() -> done.add("late timer"), 1);
        loop.execute(() -> done.add("answer"));
        tasks.forEach(Runnable::run);
        timers.forEach(Runnable::run);
        assertEquals(List.of("answer"), done);
    }

    private static void fail(String message) {
        throw new IllegalStateException(message);
    }
}
