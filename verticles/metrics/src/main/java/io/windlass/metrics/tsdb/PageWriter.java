package io.windlass.metrics.tsdb;

import io.windlass.base.wire.Sink;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.chunk.Bits;
import io.windlass.metrics.tsdb.chunk.Chunk;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Writes one {@link StorePage}. It selects samples by the time of their arrival, which the head and
 * the file times of the blocks tell, so a backlog with old timestamps is among them.
 */
final class PageWriter {
    private static final int CHUNK_SAMPLES = 480;

    private final StoreReader reader;
    private final SeriesCatalog catalog;
    private final Conflicts conflicts;
    private final long sinceMillis;
    private final long samplesMax;
    private final Sink entries = new Sink(1 << 16);
    private final Bits chunks = new Bits();
    private StorePage.Cursor cursor;
    private long samples;
    private boolean isRaw;

    /**
     * Prepares a page with the samples that have arrived from {@code sinceMillis} on.
     *
     * @param samplesMax the samples at which a page ends; it may get twice as many
     */
    PageWriter(StoreReader reader, SeriesCatalog catalog, Conflicts conflicts, long sinceMillis, long samplesMax) {
        this.reader = reader;
        this.catalog = catalog;
        this.conflicts = conflicts;
        this.sinceMillis = sinceMillis;
        this.samplesMax = samplesMax;
    }

    /** Writes the page at {@code start}; {@code changed} is its day, or empty if none is left. */
    StorePage write(StorePage.Cursor start, Optional<Long> changed, RetentionFile retention, Set<Tombstone> applied)
            throws IOException {
        long day = changed.orElse(0L);
        cursor = day == start.day() ? start : new StorePage.Cursor(day, 0, 0);
        isRaw = reader.resolution(day) == Resolution.RAW;
        if (changed.isPresent()) {
            try (SelectedSeries selected = catalog.select(
                    List.of(), day * BlockName.DAY_MILLIS, cursor.series(), new SampleBudget(Long.MAX_VALUE))) {
                if (selected.forEachWhile(this::add)) {
                    cursor = new StorePage.Cursor(day - 1, 0, 0);
                }
            }
        }
        Optional<Retention> chosen = retention.chosen();
        int flags = StorePage.FIRST_VALUES;
        flags |= retention.usual().equals(Retention.RELEASED) ? StorePage.RELEASED : 0;
        flags |= applied.isEmpty() ? 0 : StorePage.TOMBSTONES;
        Sink page = new Sink(entries.length() + Long.SIZE);
        page.u8(chosen.isPresent() ? flags | StorePage.CHOSEN : flags);
        chosen.ifPresent(set -> page.u32(set.rawDays()).u32(set.minuteDays()).u32(set.hourDays()));
        if (!applied.isEmpty()) {
            page.u32(applied.size());
            applied.forEach(one -> page.raw(one.toBytes()));
        }
        page.u64(day).text(reader.resolution(day).ending()).raw(entries.toBytes());
        return new StorePage(page.toBytes(), changed.map(found -> cursor));
    }

    /** Adds the rest of a series' day; false if the page is full before its end. */
    private boolean add(StoredSeries series) {
        if (samples >= samplesMax || entries.length() > WriteRequest.MESSAGE_BYTES) {
            return false;
        }
        long midnight = cursor.day() * BlockName.DAY_MILLIS;
        // The series at which the cursor stopped may have been deleted since.
        int offset = series.id == cursor.series() + 1 ? cursor.offsetMillis() : 0;
        long end = BlockName.DAY_MILLIS;
        while (!tryAdd(series, midnight + offset, midnight + end - 1) && end > offset + 1) {
            end = (offset + end) / 2;
        }
        boolean isWhole = end == BlockName.DAY_MILLIS;
        cursor = isWhole
                ? new StorePage.Cursor(cursor.day(), series.id, 0)
                : new StorePage.Cursor(cursor.day(), series.id - 1, (int) end);
        return isWhole;
    }

    private boolean tryAdd(StoredSeries series, long fromMillis, long toMillis) {
        SampleList found;
        try {
            found = reader.stored(series, fromMillis, toMillis, sinceMillis, new SampleBudget(samplesMax));
        } catch (QueryException tooMany) {
            return false;
        }
        if (found.size() > 0) {
            if (isRaw) {
                SampleList winners = conflicts.of(series.id);
                // A recent sample may repeat a timestamp of an older block.
                found = reader.firstValues(series, found);
                Conflicts.resolve(found, winners);
            }
            entries.u32(series.key.length()).raw(series.key.toBytes());
            chunks.clear();
            for (int from = 0; from < found.size(); from += CHUNK_SAMPLES) {
                Chunk.write(found, from, Math.min(found.size(), from + CHUNK_SAMPLES), chunks);
            }
            entries.u32(chunks.length()).raw(Arrays.copyOf(chunks.array(), chunks.length()));
            samples += found.size();
        }
        return true;
    }
}
