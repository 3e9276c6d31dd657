package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.kernel.ports.Loop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With 16 places, of which 2 are kept for single commands. */
class WaitingBatchesTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final Mailbox<Runnable> home =
            new Mailbox<>(new ThisLoop(), Long.MAX_VALUE, one -> 0, Runnable::run, () -> {});
    private final Admission admission = new Admission(16);
    private final WaitingBatches batches = new WaitingBatches(admission, 100);

    @Test
    void aBatchStartsAtOnceWhileThereIsRoom() {
        add("first", 7, 50);
        add("second", 7, 50);
        assertEquals(List.of("start first", "start second"), events);
    }

    @Test
    void aBatchWaitsForRoomAndKeepsItsPlaceInTheQueue() {
        add("first", 14, 50);
        add("second", 10, 50);
        add("third", 1, 50);
        assertEquals(List.of("start first"), events);
        admission.leave(14);
        assertEquals(List.of("start first", "start second", "start third"), events);
    }

    @Test
    void singleCommandsEnterBesideBatchesThatWait() {
        add("first", 14, 50);
        add("second", 14, 50);
        assertEquals(true, admission.enter(1));
    }

    @Test
    void aBatchIsRefusedWhenTheWaitingOnesHoldTooManyBytes() {
        add("first", 14, 50);
        add("second", 14, 60);
        add("third", 14, 60);
        assertEquals(List.of("start first", "refuse third"), events);
    }

    @Test
    void aBatchIsRefusedOnceWhenItsTimeIsUp() {
        add("first", 14, 50);
        add("second", 14, 50);
        timers.forEach(Runnable::run);
        admission.leave(14);
        assertEquals(List.of("start first", "refuse second"), events);
    }

    @Test
    void aBatchLargerThanTheNodeEntersWhenHalfOfThePlacesAreFree() {
        add("first", 9, 50);
        add("large", 100, 50);
        admission.leave(1);
        assertEquals(List.of("start first", "start large"), events);
    }

    @Test
    void aForwardedBatchTakesFreeRoomButOvertakesNoBatchThatWaits() {
        Admission wide = new Admission(1_000);
        WaitingBatches waiting = new WaitingBatches(wide, 100);
        waiting.add(batch("own", 800, 1));
        assertEquals(true, waiting.enter(150, false));

        waiting.add(batch("own late", 800, 1));

        assertEquals(false, waiting.enter(150, false));
        assertEquals(true, waiting.enter(1, false));
        assertEquals(List.of("start own"), events);
    }

    private void add(String name, int commands, int bytes) {
        batches.add(batch(name, commands, bytes));
    }

    private WaitingBatches.Batch batch(String name, int commands, int bytes) {
        return new WaitingBatches.Batch(
                commands, bytes, home, () -> events.add("start " + name), () -> events.add("refuse " + name));
    }

    /** Runs tasks at once, and timers when the test says so. */
    private final class ThisLoop implements Loop {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public void schedule(Runnable task, long delayNanos) {
            timers.add(task);
        }
    }
}
