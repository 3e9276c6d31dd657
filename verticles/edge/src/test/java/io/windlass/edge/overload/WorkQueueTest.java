package io.windlass.edge.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WorkQueueTest {
    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final WorkQueue queue = new WorkQueue(threads::add, 2, Duration.ofSeconds(2), Shed.BODIES, this::now);
    private final List<String> done = new ArrayList<>();
    private final List<String> shed = new ArrayList<>();
    private long nanos;

    @Test
    void ownersTakeTurnsAndEachKeepsItsOrder() {
        admit("a1", "a2", "a3", "b1", "c1", "b2");

        assertEquals(2, threads.size());
        assertEquals(List.of("a1", "b1", "c1", "a2", "b2", "a3"), work());
    }

    @Test
    void workThatHasBegunGoesBeforeNewWork() {
        admit("a1");
        queue.proceed(() -> done.add("begun"));

        assertEquals(List.of("begun", "a1"), work());
    }

    @Test
    void aLongRunOfBegunWorkLeavesTurnsToNewWork() {
        admit("a1");
        for (int i = 0; i < 3 * WorkQueue.BEGUN_IN_ROW_MAX; i++) {
            queue.proceed(() -> done.add("begun"));
        }

        assertEquals(WorkQueue.BEGUN_IN_ROW_MAX, work().indexOf("a1"));
        assertEquals(3 * WorkQueue.BEGUN_IN_ROW_MAX + 1, done.size());
    }

    @Test
    void workIsDroppedWhenItsClientLeaves() {
        EmbeddedChannel client = client("a1");

        var _ = client.close();
        client.runPendingTasks();

        assertEquals(List.of(), work());
        assertEquals(List.of("a1"), shed);
    }

    @Test
    void workIsRefusedOnceItHasWaitedTooLongAndNotAfterItHasRun() {
        EmbeddedChannel early = client("a1");
        work();
        EmbeddedChannel late = client("a2");

        pass(early, 2_000);
        pass(late, 1_999);
        assertEquals(List.of(), shed);
        pass(late, 1);

        assertEquals(List.of("a2"), shed);
        assertEquals(List.of("a1"), work());
    }

    @Test
    void theNewestWorkGoesFirstOnlyWhileWorkIsShed() {
        pass(client("a0"), 2_000);
        admit("a1", "a2", "b1");
        assertEquals(List.of("b1", "a2", "a1"), work());

        done.clear();
        nanos += TimeUnit.SECONDS.toNanos(2);
        admit("a1", "a2", "b1");
        assertEquals(List.of("a1", "b1", "a2"), work());
    }

    @Test
    void anOwnerThatFillsTheQueueLosesItsOldestWorkAndLocksNobodyOut() {
        EmbeddedChannel hog = new EmbeddedChannel();
        for (int i = 0; i < WorkQueue.WAITING_MAX + 1; i++) {
            admit(hog, "a" + i);
        }
        admit("b1", "b2", "c1");
        hog.runPendingTasks();

        assertEquals(List.of("a0", "a1", "a2", "a3"), shed);
        assertEquals(List.of("c1", "b2"), work().subList(0, 2));
        assertEquals(WorkQueue.WAITING_MAX, done.size());
    }

    private long now() {
        return nanos;
    }

    /** The first letter of a name is its owner. */
    private void admit(String... names) {
        List.of(names).forEach(this::client);
    }

    private EmbeddedChannel client(String name) {
        EmbeddedChannel client = new EmbeddedChannel();
        client.freezeTime();
        admit(client, name);
        return client;
    }

    private void admit(EmbeddedChannel client, String name) {
        queue.admit(client, name.charAt(0), () -> done.add(name), () -> shed.add(name));
    }

    private static void pass(EmbeddedChannel client, long millis) {
        client.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        client.runScheduledPendingTasks();
        client.runPendingTasks();
    }

    private List<String> work() {
        while (!threads.isEmpty()) {
            threads.remove().run();
        }
        return done;
    }
}
