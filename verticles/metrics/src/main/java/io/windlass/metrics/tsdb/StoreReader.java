package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.Blocks;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.block.SampleBlock;
import io.windlass.metrics.tsdb.chunk.ChunkCursor;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads the samples of a store. Any thread; holds its lock only to look at the head. */
final class StoreReader {

    /** The memory of a histogram's part beside its labels, while its whole waits to be read. */
    private static final int PART_BYTES = 256;

    final Snapshots snapshots = new Snapshots();
    private final Object lock;
    private final SeriesCatalog catalog;
    private final Blocks blocks;

    StoreReader(Object lock, SeriesCatalog catalog, Blocks blocks) {
        this.lock = lock;
        this.catalog = catalog;
        this.blocks = blocks;
    }

    /** Reads one series after the other, and holds no lock in between. */
    private final class Scan {
        private final Function<List<SampleBlock>, SampleReading> readings;
        private final long snapshot;
        private SampleReading reading;

        Scan(long snapshot, long fromMillis, long toMillis, SampleBudget budget) {
            this.snapshot = snapshot;
            this.readings = all -> new SampleReading(all, fromMillis, toMillis, budget);
            this.reading = readings.apply(blocks.all());
        }

        Optional<Series> read(StoredSeries series) {
            return blocks.reading(() -> {
                List<ChunkCursor> head;
                long lastMillis;
                synchronized (lock) {
                    lastMillis = Snapshots.lastMillis(series, snapshot);
                    reading = reading.isOf(blocks.all()) ? reading : readings.apply(blocks.all());
                    head = reading.view(series);
                }
                return reading.read(series, head, lastMillis);
            });
        }

        /** Reads the parts of a native histogram as one series. */
        List<Series> join(List<StoredSeries> parts) {
            return HistogramParts.joined(
                    parts.stream().flatMap(part -> read(part).stream()).toList());
        }
    }

    /** See {@link SampleSource#isolated}. */
    <T> T isolated(Function<SampleSource, T> query) {
        long snapshot;
        synchronized (lock) {
            snapshot = snapshots.open();
        }
        try {
            return query.apply((matchers, from, to, budget, reader) -> {
                try {
                    read(snapshot, matchers, from, to, budget, reader);
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
            });
        } finally {
            synchronized (lock) {
                snapshots.close(snapshot);
            }
        }
    }

    private void read(
            long snapshot,
            List<Matcher> matchers,
            long fromMillis,
            long toMillis,
            SampleBudget budget,
            Consumer<Series> reader)
            throws IOException {
        Scan scan = new Scan(snapshot, fromMillis, toMillis, budget);
        try (SelectedSeries selected = catalog.select(matchers, fromMillis, 0, budget)) {
            Map<Labels, List<StoredSeries>> histograms = histograms(selected);
            selected.forEach(series -> {
                List<StoredSeries> parts = histograms.get(series.labels);
                if (parts != null) {
                    parts.add(series);
                } else if (!series.isPart) {
                    scan.read(series).ifPresent(reader);
                }
            });
            histograms.values().forEach(parts -> scan.join(parts).forEach(reader));
        }
    }

    /** The parts of native histograms by the labels of their wholes. */
    private static Map<Labels, List<StoredSeries>> histograms(SelectedSeries selected) throws IOException {
        Map<Labels, List<StoredSeries>> histograms = new LinkedHashMap<>();
        if (selected.mayHaveParts()) {
            selected.forEach(series -> {
                if (series.isPart) {
                    selected.take(PART_BYTES + series.key.length());
                    histograms
                            .computeIfAbsent(HistogramParts.whole(series.labels), whole -> new ArrayList<>())
                            .add(series);
                }
            });
        }
        return histograms;
    }

    void labels(List<Matcher> matchers, long fromMillis, long toMillis, SampleBudget budget, Consumer<Labels> reader)
            throws IOException {
        try (SelectedSeries selected = catalog.select(matchers, fromMillis, 0, budget)) {
            BitSet present = blocks.reading(() -> present(selected.inMemory(), fromMillis, toMillis));
            selected.forEach(series -> {
                if (present.get(series.id)) {
                    reader.accept(series.isPart ? HistogramParts.whole(series.labels) : series.labels);
                }
            });
        }
    }

    /** The ids in the blocks of a range of time, and those of {@code found} with a head in it. */
    private BitSet present(List<StoredSeries> found, long fromMillis, long toMillis) {
        BitSet present = new BitSet();
        List<SampleBlock> files;
        synchronized (lock) {
            files = blocks.all();
            for (StoredSeries series : found) {
                if (series.isHeld(fromMillis, toMillis)) {
                    present.set(series.id);
                }
            }
        }
        for (SampleBlock block : files) {
            if (block.name().touches(fromMillis, toMillis)) {
                block.series(present::set);
            }
        }
        return present;
    }

    /**
     * The samples of a series as they are stored, rollups with their totals.
     *
     * @param sinceMillis leaves out the blocks that were written before it
     */
    SampleList stored(StoredSeries series, long fromMillis, long toMillis, long sinceMillis, SampleBudget budget) {
        return blocks.reading(() -> {
            List<SampleBlock> files;
            List<ChunkCursor> head;
            synchronized (lock) {
                files = blocks.all();
                head = series.view(fromMillis, toMillis);
            }
            List<SampleBlock> touched = files.stream()
                    .filter(block -> block.name().touches(fromMillis, toMillis))
                    .toList();
            List<SampleBlock> fresh = touched.stream()
                    .filter(block -> block.writtenMillis() >= sinceMillis)
                    .toList();
            return new RollupMerge(touched).read(series.id, fresh, head, fromMillis, toMillis, budget);
        });
    }

    /** A copy of sorted samples, at least one, with the first raw value that the store has for each of their times. */
    SampleList firstValues(StoredSeries series, SampleList samples) {
        return blocks.reading(() -> {
            List<SampleBlock> files;
            List<ChunkCursor> head;
            synchronized (lock) {
                files = blocks.all();
                head = series.view(samples.time(0), samples.time(samples.size() - 1));
            }
            SampleList first = new SampleList(samples.size());
            new RollupInterval(samples, 0, samples.size()).copyTo(first);
            BitSet found = new BitSet();
            for (SampleBlock block : files) {
                if (block.name().mayHaveRaw(samples)) {
                    readFirst(block.chunks(series.id), first, found);
                }
            }
            head.forEach(chunks -> readFirst(chunks, first, found));
            return first;
        });
    }

    private static void readFirst(ChunkCursor chunks, SampleList first, BitSet found) {
        long last = first.time(first.size() - 1);
        for (SampleList chunk = new SampleList(0); chunks.read(first.time(0), last, chunk); chunk.clear()) {
            for (int i = 0; i < chunk.size(); i++) {
                int index = first.indexOf(chunk.time(i));
                if (index >= 0 && !found.get(index)) {
                    found.set(index);
                    first.setValue(index, chunk.value(i));
                }
            }
        }
    }

    /** The coarsest resolution among the blocks of a day. */
    Resolution resolution(long day) {
        return blocks.all().stream()
                .map(SampleBlock::name)
                .filter(name -> name.day() == day)
                .map(BlockName::resolution)
                .max(Comparator.naturalOrder())
                .orElse(Resolution.RAW);
    }

    long newest() {
        long newest = 0;
        synchronized (lock) {
            for (SampleBlock block : blocks.all()) {
                newest = Math.max(newest, block.name().day() * BlockName.DAY_MILLIS);
            }
            for (StoredSeries series : catalog.index().unordered()) {
                if (series.head != null) {
                    newest = Math.max(newest, series.head.last());
                }
            }
        }
        return newest;
    }
}
