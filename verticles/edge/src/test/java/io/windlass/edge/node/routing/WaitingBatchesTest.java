package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.ManualLoop;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With 16 places, of which 2 are kept for single commands. */
class WaitingBatchesTest {
    private final ManualLoop loop = new ManualLoop();
    private final List<String> events = new ArrayList<>();
    private final Mailbox<Runnable> home = new Mailbox<>(loop, Long.MAX_VALUE, one -> 0, Runnable::run, () -> {});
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
        loop.fire();
        admission.leave(14);
        assertEquals(List.of("start first", "refuse second"), events);
    }

    @Test
    void theTimeoutOfABatchThatHasStartedRefusesNoOther() {
        add("first", 14, 50);
        add("second", 14, 50);
        add("third", 14, 50);
        admission.leave(14);
        loop.fire();
        assertEquals(List.of("start first", "start second"), events);
        loop.fire();
        assertEquals(List.of("start first", "start second", "refuse third"), events);
    }

    @Test
    void aBatchThatHasStartedLeavesMemoryBeforeItsTimeout() {
        add("first", 14, 50);
        WeakReference<?> second = add("second", 14, 50);
        admission.leave(14);
        System.gc();
        assertNull(second.get());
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

    private WeakReference<?> add(String name, int commands, int bytes) {
        WaitingBatches.Batch batch = batch(name, commands, bytes);
        batches.add(batch);
        return new WeakReference<>(batch.start());
    }

    private WaitingBatches.Batch batch(String name, int commands, int bytes) {
        return new WaitingBatches.Batch(
                commands, bytes, home, () -> events.add("start " + name), () -> events.add("refuse " + name));
    }
}
