package io.windlass.edge.node.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.kernel.ports.Loop;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class LoopWatchdogTest {
    private final ManualLoop watched = new ManualLoop();
    private final ManualLoop own = new ManualLoop();
    private int hangs;

    @Test
    void aLoopThatAnswersLateIsNoHangAndOneThatNeverAnswersIs() {
        new LoopWatchdog(watched, own, 1, () -> hangs++).start();

        for (int step = 0; step < 3; step++) {
            own.run(LoopWatchdog.PERIODS_MAX);
            watched.run(1);
        }
        assertEquals(0, hangs);

        own.run(LoopWatchdog.PERIODS_MAX + 2);
        assertEquals(2, hangs);
        assertEquals(1, watched.tasks.size());

        watched.run(1);
        own.run(2);
        assertEquals(2, hangs);
    }

    private static final class ManualLoop implements Loop {
        private final Queue<Runnable> tasks = new ArrayDeque<>();

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public void schedule(Runnable task, long delayNanos) {
            tasks.add(task);
        }

        void run(int count) {
            for (int i = 0; i < count; i++) {
                tasks.remove().run();
            }
        }
    }
}
