package io.windlass.kernel.partition.events;

import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Tables;

/**
 * Applies the events of frames that another node or an earlier run decided.
 *
 * <p>Events change rows at random, so cache misses dominate. The rows for a group of events are
 * therefore prefetched before the first event is applied.
 */
public final class Replay {
    private static final int GROUP = 32;

    private final int partition;
    private final EventCodec codec;
    private final Tables tables;
    private long frames;
    private long applied;

    /** Never read; keeps the JIT compiler from eliminating the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    public Replay(int partition, EventCodec codec, Tables tables) {
        this.partition = partition;
        this.codec = codec;
        this.tables = tables;
    }

    /** The number of frames that were replayed. */
    public long frames() {
        return frames;
    }

    /** The number of their events, which is less than the span of their sequences after a restore. */
    public long events() {
        return applied;
    }

    /** Applies a frame's events to the committed rows. */
    public void frame(Consensus.Proposal events) {
        frames++;
        applied += events.count();
        int writer = codec.writer(partition);
        Source source = new Source(events.bytes());
        for (int from = 0; from < events.count(); from += GROUP) {
            int size = Math.min(GROUP, events.count() - from);
            int start = source.position();
            touched += codec.touch(source, size, false);
            source.position(start);
            touched += codec.touch(source, size, true);
            source.position(start);
            for (int i = 0; i < size; i++) {
                long sequence = events.firstSequence() + from + i;
                codec.replay(source, new Moment(writer, sequence, events.timeNanos()));
            }
        }
        codec.endFrame(events.count());
        tables.settled();
    }
}
