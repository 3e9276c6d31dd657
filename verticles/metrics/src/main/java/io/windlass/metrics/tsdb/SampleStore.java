package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Matcher;
import io.windlass.metrics.promql.SampleBudget;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.Series;
import io.windlass.metrics.tsdb.BlockMerge.Erasure;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The samples of one tenant, in their own directory. Thread-safe; its methods block on file I/O.
 *
 * <p>{@link #write} is to be called every second, {@link #maintain} now and then.
 */
public final class SampleStore implements SampleSource, Closeable {
    private static final String RETENTION = "retention";
    private static final long FUTURE_MILLIS = 3_600_000;
    private static final long SEAL_MILLIS = 1_800_000;
    private static final int HEAD_SAMPLES_MAX = 1 << 24;
    private static final int WAITING_BYTES = 1 << 20;
    private static final int WAITING_BYTES_MAX = 1 << 26;

    private final Object lock = new Object();
    private final LongSupplier clock;
    private final Path directory;
    private final SeriesIndex index;
    private final SeriesFile names;
    private final Blocks blocks;
    private final WriteAheadLog log;
    private final Compactor keeping;
    private final StoreReader reader;
    private final Bits scratch = new Bits();

    /** The parts of native histograms by the numbers of their series, as far as they are known. */
    private final Map<Integer, Map<String, StoredSeries>> parts = new ConcurrentHashMap<>();

    private long headSamples;
    private long sealedSamples;
    private long sealedAt;
    private List<StoredSeries> sealed = List.of();
    private volatile Consumer<SampleBatch> hearer = batch -> {};
    private long seal;
    private long cleanedOn;

    private SampleStore(Path directory, int seriesMax, LongSupplier clock) throws IOException {
        this.clock = clock;
        this.directory = directory;
        this.index = new SeriesIndex(seriesMax);
        this.blocks = Blocks.open(directory);
        this.names = SeriesFile.open(directory.resolve("series"), index);
        index.spare(blocks.lastSeries());
        this.keeping =
                new Compactor(
                        blocks,
                        index,
                        RetentionFile.read(directory.resolve(RETENTION)),
                        Compactor.JOINED_BYTES_MAX);
        this.reader = new StoreReader(lock, index, blocks);
        Map<Integer, StoredSeries> byId = index.byId();
        this.log =
                WriteAheadLog.open(
                        directory,
                        blocks.lastSeal(),
                        (id, time, value) -> {
                            StoredSeries series = byId.get(id);
                            if (series == null) {
                                index.spare(id);
                            } else {
                                addToHead(series, time, value);
                            }
                        });
        this.sealedAt = clock.getAsLong();
    }

    /**
     * Opens a store or makes it.
     *
     * @param seriesMax how many series it may have
     * @param clock milliseconds since 1970
     */
    public static SampleStore open(Path directory, int seriesMax, LongSupplier clock)
            throws IOException {
        Files.createDirectories(directory);
        return new SampleStore(directory, seriesMax, clock);
    }

    /** An empty batch for {@link #add}. */
    public SampleBatch batch() {
        return new SampleBatch(this);
    }

    Optional<StoredSeries> find(SeriesKey key) {
        return index.find(key);
    }

    /** Finds or creates a series; empty if the tenant is at its limit. */
    Optional<StoredSeries> make(Labels labels) {
        synchronized (lock) {
            int before = index.size();
            Optional<StoredSeries> series = index.make(labels);
            if (index.size() > before) {
                series.ifPresent(names::add);
            }
            return series;
        }
    }

    /** Finds or makes the series of a part of a native histogram. */
    Optional<StoredSeries> part(StoredSeries whole, String name) {
        Map<String, StoredSeries> known =
                parts.computeIfAbsent(whole.id, first -> new ConcurrentHashMap<>());
        StoredSeries part = known.get(name);
        if (part != null && !part.isGone) {
            return Optional.of(part);
        }
        Optional<StoredSeries> made = make(HistogramParts.part(whole.labels, name));
        made.ifPresent(one -> known.put(name, one));
        return made;
    }

    /** Sets the listener that gets each batch after it is stored. */
    void whenAdded(Consumer<SampleBatch> hearer) {
        this.hearer = hearer;
    }

    /**
     * Adds the samples of a batch; they are in files after the next {@link #write}.
     *
     * @throws IOException if the disk does not take samples and too many wait for it
     */
    public SampleBatch.Outcome add(SampleBatch batch) throws IOException {
        SampleBatch.Outcome outcome = addCopies(batch);
        hearer.accept(batch);
        return outcome;
    }

    /** Adds samples replicated from another node, without calling the listener. */
    public SampleBatch.Outcome addCopies(SampleBatch batch) throws IOException {
        long now = clock.getAsLong();
        long newest = now + FUTURE_MILLIS;
        long oldest = now - keeping.retention().millis();
        int all = batch.size();
        int outside = 0;
        int refused = 0;
        batch.clear();
        synchronized (lock) {
            if (log.waiting() > WAITING_BYTES || headSamples > 2L * HEAD_SAMPLES_MAX) {
                makeRoom();
            }
            for (int i = 0; i < all; i++) {
                long time = batch.time(i);
                if (time < oldest || time > newest) {
                    outside++;
                    continue;
                }
                Optional<StoredSeries> series = present(batch.series(i));
                if (series.isEmpty()) {
                    refused++;
                } else if (add(series.get(), time, batch.value(i))) {
                    batch.add(series.get(), time, batch.value(i));
                }
            }
        }
        int repeated = all - outside - refused - batch.size();
        return new SampleBatch.Outcome(batch.size(), repeated, outside, refused + batch.refused());
    }

    /** A series that was deleted since it was looked up is made anew, if there is room. */
    private Optional<StoredSeries> present(StoredSeries known) {
        return known.isGone ? make(known.labels) : Optional.of(known);
    }

    private boolean add(StoredSeries series, long time, double value) {
        boolean isNew = addToHead(series, time, value);
        if (isNew) {
            log.add(series.id, time, value);
        }
        return isNew;
    }

    private boolean addToHead(StoredSeries series, long time, double value) {
        if (series.head == null) {
            series.head = new SeriesHead();
        }
        boolean isNew = series.head.add(time, value, scratch);
        headSamples += isNew ? 1 : 0;
        return isNew;
    }

    private void makeRoom() throws IOException {
        try {
            names.write();
            log.write();
        } catch (IOException full) {
            if (log.waiting() > WAITING_BYTES_MAX) {
                throw full;
            }
        }
        if (headSamples > 2L * HEAD_SAMPLES_MAX) {
            throw new IOException("samples come faster than they can be written to files");
        }
    }

    /** Writes the buffered samples to the log and syncs it. */
    public void write() throws IOException {
        synchronized (lock) {
            names.write();
            log.write();
        }
        names.force();
        log.force();
    }

    /** Whether the head is due to be written to a block. */
    public boolean isSealDue() {
        synchronized (lock) {
            return headSamples >= HEAD_SAMPLES_MAX
                    || clock.getAsLong() - sealedAt >= SEAL_MILLIS
                    || !sealed.isEmpty();
        }
    }

    /** Writes the head to a block if it is time to, joins blocks, and deletes what is too old. */
    public void maintain() throws IOException {
        Attempts attempts = new Attempts();
        synchronized (keeping) {
            if (isSealDue()) {
                attempts.attempt(this::seal);
            }
            attempts.attempt(() -> keeping.maintain(clock.getAsLong()));
            attempts.attempt(blocks::countSetAside);
            long today = BlockName.dayOf(clock.getAsLong());
            if (today != cleanedOn) {
                attempts.attempt(this::forgetUnused);
                cleanedOn = today;
            }
        }
        attempts.finish();
    }

    public Retention retention() {
        return keeping.retention();
    }

    /** Sets the retention; the next {@link #maintain} applies it. */
    public void retention(Retention next) throws IOException {
        RetentionFile.write(directory.resolve(RETENTION), next);
        keeping.retention(next);
    }

    /** Writes the samples of the head to blocks. */
    void seal() throws IOException {
        synchronized (lock) {
            if (sealed.isEmpty()) {
                names.write();
                seal = log.rotate() - 1;
                sealed = index.all().stream().filter(series -> series.head != null).toList();
                for (StoredSeries series : sealed) {
                    series.sealed = series.head;
                    series.head = null;
                }
                sealedSamples = headSamples;
                headSamples = 0;
                sealedAt = clock.getAsLong();
            }
        }
        names.force();
        List<SampleBlock> fresh = new SealWriter(blocks, sealed, seal).write();
        synchronized (lock) {
            blocks.replace(List.of(), fresh);
            sealed.forEach(series -> series.sealed = null);
            sealed = List.of();
            sealedSamples = 0;
            log.deleteBefore(seal + 1);
        }
    }

    /** Deletes the samples of the series that pass all matchers, from files too. */
    public void delete(List<Matcher> matchers, long fromMillis, long toMillis) throws IOException {
        BitSet series = new BitSet();
        index.select(matchers).forEach(one -> series.set(one.id));
        synchronized (keeping) {
            if (!sealed.isEmpty()) {
                // The disk did not take these; those of the head come behind them.
                seal();
            }
            seal();
            keeping.erase(new Erasure(series, fromMillis, toMillis));
            forgetUnused();
        }
    }

    private void forgetUnused() throws IOException {
        List<StoredSeries> unused = keeping.unused();
        synchronized (lock) {
            unused = unused.stream().filter(series -> !series.isHeld()).toList();
            if (!unused.isEmpty()) {

                index.remove(unused);
                names.replace(index.all());
                parts.clear();
            }
        }
    }

    @Override
    public List<Series> select(
            List<Matcher> matchers, long fromMillis, long toMillis, SampleBudget budget) {
        return reader.select(matchers, fromMillis, toMillis, budget);
    }

    /**
     * The labels of the series that pass the matchers, without those that have no sample on any day
     * of a range of time.
     */
    public List<Labels> labels(List<Matcher> matchers, long fromMillis, long toMillis) {
        return reader.labels(matchers, fromMillis, toMillis);
    }

    /**
     * Reads a page of series from {@code fromMillis} on, for a node that catches up.
     *
     * @param after the number of the series behind which it goes on; 0 for the first ones
     */
    public StoreCopy copy(int after, long fromMillis) {
        return reader.copy(after, fromMillis);
    }

    /** The time of the newest sample, or up to a day before it; 0 if there is none. */
    public long newest() {
        return reader.newest();
    }

    /** Counts of its series. */
    public Cardinality cardinality() {
        return new Cardinality(index);
    }

    /** The approximate size of the files. */
    public long bytes() {
        synchronized (lock) {
            return blocks.length() + log.length();
        }
    }

    /** The number of blocks that are known to be damaged. */
    public long damagedBlocks() {
        return blocks.damaged();
    }

    /** The samples in memory. */
    public long samplesInMemory() {
        synchronized (lock) {
            return headSamples + sealedSamples;
        }
    }

    /** Flushes and closes the files. */
    @Override
    public void close() throws IOException {
        synchronized (lock) {
            try (log) {
                names.close();
            }
        }
    }
}
