package io.windlass.kernel.partition.events;

import io.windlass.base.wire.Source;
import io.windlass.kernel.feature.EncodedEvents;
import io.windlass.kernel.feature.FastReplayFeature;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.Tables;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies the events of frames that another node or an earlier run decided.
 *
 * <p>Events change rows at random, so cache misses dominate. The rows for a group of events are
 * therefore prefetched before the first event is applied.
 */
public final class Replay {

    private final int partition;
    private final EventCodec codec;
    private final Tables tables;
    private final List<Undecoded<?>> fast = new ArrayList<>();
    private long frames;
    private long applied;

    /** Never read; keeps the JIT compiler from eliminating the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private long touched;

    public Replay(int partition, EventCodec codec, Tables tables) {
        this.partition = partition;
        this.codec = codec;
        this.tables = tables;
        codec.features.forEach(this::addIfFast);
    }

    private <S> void addIfFast(Hosted<S> hosted) {
        if (hosted.feature() instanceof FastReplayFeature<S> feature) {
            fast.add(new Undecoded<>(feature, hosted.committed()));
        }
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
        EncodedEvents group =
                new EncodedEvents(events.bytes(), events.count(), events.firstSequence(), events.timeNanos());
        while (group.nextGroup()) {
            for (Undecoded<?> feature : fast) {
                touched += feature.prefetch(group);
            }
            for (int next = applyUndecoded(group, 0); next < group.count(); next = applyUndecoded(group, next + 1)) {
                source.position(group.head(next));
                codec.read(source).replay(new Moment(writer, group.sequence(next), events.timeNanos()));
            }
        }
        codec.endFrame(events.count());
        tables.settled();
    }

    /** Returns the first event from {@code from} on that has to be decoded. */
    private int applyUndecoded(EncodedEvents group, int from) {
        int next = from;
        for (int i = 0; i < fast.size(); i++) {
            next = fast.get(i).replay(group, next);
        }
        return next;
    }

    private record Undecoded<S>(FastReplayFeature<S> feature, S committed) {
        long prefetch(EncodedEvents group) {
            return feature.prefetch(group, committed);
        }

        int replay(EncodedEvents group, int from) {
            return feature.replay(group, from, committed);
        }
    }
}
