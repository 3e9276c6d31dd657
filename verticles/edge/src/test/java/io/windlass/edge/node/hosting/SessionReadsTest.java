package io.windlass.edge.node.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** With room for two reads. */
class SessionReadsTest {
    private final ManualLoop loop = new ManualLoop();
    private final SessionReads reads = new SessionReads(loop, 2, 1_000);
    private final List<String> answers = new ArrayList<>();

    @Test
    void aReadIsAnsweredOnceByItsCommitOrItsTimeout() {
        add(7);
        add(5);
        reads.committed(6);
        loop.fire();
        loop.fire();
        reads.committed(7);
        assertEquals(List.of("5 true", "7 false"), answers);
    }

    @Test
    void aReadBeyondTheLimitIsRefused() {
        add(1);
        add(2);
        add(3);
        assertEquals(List.of("3 false"), answers);
    }

    @Test
    void anAnsweredReadLeavesMemoryBeforeItsTimeout() {
        WeakReference<?> read = add(5);
        reads.committed(5);
        System.gc();
        assertNull(read.get());
    }

    private WeakReference<?> add(long sequence) {
        Consumer<Boolean> then = isFresh -> answers.add(sequence + " " + isFresh);
        reads.add(sequence, then);
        return new WeakReference<>(then);
    }
}
