package io.windlass.metrics.tsdb;

import io.windlass.base.wire.Source;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.BlockMerge.Erasure;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes from one {@link StorePage} the samples that a store lacks or that beat its own, and the rollups of the
 * intervals to which they add something.
 */
final class PageMerge {
    /** The series or samples that are stored together, so that a seal can free their memory within a page. */
    private static final int SLICE = 1_024;

    private final SampleStore store;
    private final StoreReader reader;
    private final SeriesCatalog catalog;
    private final SampleBatch raw;
    private final Map<Labels, SampleList> rollups = new HashMap<>();

    private boolean isRollup;

    /** Whether values of the page may replace stored ones, which needs raw samples on both sides. */
    private boolean mayWin;

    /** Prepares to put raw samples into {@code store}, and to give rollups to the head. */
    PageMerge(StoreReader reader, SeriesCatalog catalog, SampleStore store, Arrival memory) {
        this.reader = reader;
        this.catalog = catalog;
        this.store = store;
        this.raw = store.batch(memory).exempt();
    }

    /** Reads a page from its day on, without the samples of the deletions that its sender has missed. */
    void merge(Source page, StoreHead head, Set<Tombstone> missed) throws IOException {
        long day = page.u64();
        Resolution sent = Resolution.of(page.text()).orElseThrow();
        long interval = Math.max(sent.millis(), reader.resolution(day).millis());
        isRollup = sent != Resolution.RAW;
        mayWin = interval == 0;
        Map<Tombstone, List<Matcher>> deletions = new LinkedHashMap<>();
        missed.forEach(one -> deletions.put(one, one.matchers()));
        for (int count = 1; page.remaining() > 0; count++) {
            byte[] key = page.raw(page.u32());
            SampleList theirs = new SampleList(0);
            new ChunkCursor(ByteBuffer.wrap(page.raw(page.u32())))
                    .readAll(Long.MIN_VALUE, Long.MAX_VALUE, new SampleBudget(Long.MAX_VALUE), theirs);
            Labels labels = new SeriesKey(key, 0, key.length).labels();
            for (Map.Entry<Tombstone, List<Matcher>> deletion : deletions.entrySet()) {
                if (deletion.getValue().stream().allMatch(each -> each.matches(labels))) {
                    Tombstone one = deletion.getKey();
                    theirs = BlockMerge.erased(
                            theirs, new Erasure(new BitSet(), one.fromMillis(), one.toMillis()), sent);
                }
            }
            if (theirs.size() > 0) {
                merge(labels, theirs, interval == 0 ? Resolution.MINUTE.millis() : interval);
            }
            if (count % SLICE == 0 || raw.size() >= SLICE) {
                store.addCopies(raw, mayWin);
                raw.reset();
            }
        }
        if (!rollups.isEmpty()) {
            head.adopt(day, sent, rollups);
        }
        store.addCopies(raw, mayWin);
    }

    private void merge(Labels labels, SampleList theirs, long interval) {
        StoredSeries series = catalog.copied(labels, theirs);
        long from = Math.floorDiv(theirs.time(0), interval) * interval;
        long to = (Math.floorDiv(theirs.time(theirs.size() - 1), interval) + 1) * interval - 1;
        SampleList ours = reader.stored(series, from, to, 0, new SampleBudget(Long.MAX_VALUE));
        raw.series(labels);
        int at = 0;
        SampleList both = new SampleList(0);
        for (int next = 0; next < theirs.size(); ) {
            RollupInterval sent = RollupInterval.at(theirs, next, interval);
            long start = RollupInterval.start(theirs.time(next), interval);
            at = RollupInterval.before(ours, at, start).to();
            RollupInterval own = RollupInterval.before(ours, at, start + interval);
            next = sent.to();
            if (sent.hasHidden() || (isRollup && own.size() == 0 && Downsampling.isWhole(sent))) {
                both.clear();
                RollupMerge.join(own, sent, both);
                if (own.size() == 0 || new RollupInterval(both, 0, both.size()).count() > own.count()) {
                    sent.copyTo(rollups.computeIfAbsent(labels, first -> new SampleList(0)));
                }
                continue;
            }
            for (int i = sent.from(); i < sent.to(); i++) {
                int same = mayWin ? ours.indexOf(theirs.time(i)) : -1;
                if (same < 0 ? !own.covers(theirs.time(i)) : Conflicts.beats(theirs.value(i), ours.value(same))) {
                    raw.add(theirs.time(i), theirs.value(i));
                }
            }
        }
    }
}
