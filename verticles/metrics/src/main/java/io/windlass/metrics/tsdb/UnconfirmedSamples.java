package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.tsdb.BlockMerge.Erasure;
import io.windlass.metrics.tsdb.chunk.Bits;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@linkplain SampleBatch#derived derived} samples of a node that does not lead. They stay in memory, where only
 * its own queries see them, until it knows whether another node has led meanwhile. Thread-safe.
 */
public final class UnconfirmedSamples {
    private static final Logger LOG = LoggerFactory.getLogger(UnconfirmedSamples.class);

    /** A shorter span is never halved: rules need it. */
    private static final long SPAN_MILLIS_MIN = 600_000;

    private final SampleStore store;
    private final Object lock;
    private final MemoryPool memory;
    private final Set<StoredSeries> held = new HashSet<>();
    private final Bits scratch = new Bits();
    private long oldestMillis;

    UnconfirmedSamples(SampleStore store, Object lock) {
        this.store = store;
        this.lock = lock;
        this.memory = store.room.unconfirmed;
    }

    public boolean isEmpty() {
        synchronized (lock) {
            return held.isEmpty();
        }
    }

    /** The time of the oldest sample, or an earlier one; the end of time without any. */
    public long oldestMillis() {
        synchronized (lock) {
            return held.isEmpty() ? Long.MAX_VALUE : oldestMillis;
        }
    }

    /** Called under the lock. */
    void add(StoredSeries series, long time, double value) {
        oldestMillis = held.isEmpty() ? time : Math.min(oldestMillis, time);
        long before = series.unconfirmed == null ? 0 : series.unconfirmed.bytes();
        if (held.add(series)) {
            series.unconfirmed = new SeriesHead();
        }
        series.unconfirmed.add(time, value, scratch);
        memory.acquire(series.unconfirmed.bytes() - before);
    }

    /**
     * Stores the samples, and drops those of the times at which another node has led.
     *
     * @throws NoRoomException if the disk takes no more; the rest stays
     */
    public void publish(LongPredicate isOverruled) {
        for (StoredSeries series : series()) {
            SampleList samples = samples(series);
            SampleBatch batch = store.batch().exempt();
            batch.series(series.labels);
            for (int i = 0; i < samples.size(); i++) {
                if (!isOverruled.test(samples.time(i))) {
                    batch.add(samples.time(i), samples.value(i));
                }
            }
            store.add(batch);
            remove(series, time -> samples.indexOf(time) >= 0);
        }
    }

    /** Drops the older half of the samples if their memory is full. */
    public void trim(long nowMillis) {
        long span = nowMillis - oldestMillis();
        if (memory.free() <= 0 && span > SPAN_MILLIS_MIN) {
            LOG.warn("this node drops the older rule results of its time without a leader: {}", memory.shortage());
            series().forEach(series -> remove(series, time -> time < nowMillis - span / 2));
            synchronized (lock) {
                oldestMillis = nowMillis - span / 2;
            }
        }
    }

    void erase(Erasure erasure) {
        series().stream()
                .filter(series -> erasure.series().get(series.id))
                .forEach(series -> remove(series, time -> erasure.touches(time, time)));
    }

    private List<StoredSeries> series() {
        synchronized (lock) {
            return List.copyOf(held);
        }
    }

    private SampleList samples(StoredSeries series) {
        List<ChunkCursor> cursors = new ArrayList<>();
        synchronized (lock) {
            series.viewUnconfirmed(cursors);
        }
        SampleList samples = new SampleList(0);
        cursors.forEach(one -> one.readAll(Long.MIN_VALUE, Long.MAX_VALUE, new SampleBudget(Long.MAX_VALUE), samples));
        samples.order();
        return samples;
    }

    private void remove(StoredSeries series, LongPredicate isGone) {
        synchronized (lock) {
            SampleList samples = samples(series);
            if (held.remove(series)) {
                memory.release(series.unconfirmed.bytes());
                series.unconfirmed = null;
            }
            for (int i = 0; i < samples.size(); i++) {
                if (!isGone.test(samples.time(i))) {
                    add(series, samples.time(i), samples.value(i));
                }
            }
        }
    }
}
