package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.Blocks;
import io.windlass.metrics.tsdb.block.SampleBlock;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The samples of one tenant, in their own directory. Thread-safe; its methods block on file I/O.
 *
 * <p>{@link #write} is to be called every second, {@link #maintain} now and then.
 */
public final class SampleStore implements SampleSource, Closeable {
    /** The pause in a backfill after which it is downsampled, on all nodes alike. */
    private static final long BACKFILL_PAUSE_MILLIS = 20_000;

    private static final long FUTURE_MILLIS = 3_600_000;

    private final Object lock = new Object();
    private final LongSupplier clock;
    private final RetentionFile retention;
    final SampleRoom room;
    private final SeriesMemory memory;
    private final SeriesCatalog catalog;
    private final Blocks blocks;
    private final StoreHead head;
    private final Compactor keeping;
    private final StoreReader reader;
    private final StoreEditor editor;
    private final StoreCatchUp catchUp;

    private final UnconfirmedSamples unconfirmed;
    private volatile Consumer<SampleBatch> hearer = batch -> {};
    private long cleanedOn;

    /** When the head last got a sample of the age of rollups. */
    private volatile long backfilledAt;

    /** Opens the store of {@code tenant} whole, also beyond its limits, or makes it. */
    SampleStore(Path directory, int seriesMax, LongSupplier clock, SampleRoom room, int tenant) throws IOException {
        this(directory, seriesMax, clock, room, tenant, Retention.USUAL);
    }

    /** The same, with the default retention that a store gets if it is made. */
    SampleStore(Path directory, int seriesMax, LongSupplier clock, SampleRoom room, int tenant, Retention usual)
            throws IOException {
        Files.createDirectories(directory);
        this.clock = clock;
        this.room = room;
        this.memory = room.newMemory(tenant);
        this.unconfirmed = new UnconfirmedSamples(this, lock);
        this.retention = new RetentionFile(directory, usual);
        this.blocks = Blocks.open(directory);
        // A full disk fails every attempt to open, and none may leave anything behind.
        Attempts.Work undo = blocks::unmapAll;
        try {
            SeriesCatalog opened = new SeriesCatalog(directory, lock, blocks, seriesMax, memory, clock);
            undo = () -> {
                blocks.unmapAll();
                opened.close();
            };
            this.catalog = opened;
            blocks.countSetAside();
            this.head = new StoreHead(directory, lock, catalog, blocks, room, memory, clock);
        } catch (IOException | RuntimeException failure) {
            memory.close();
            undo.run();
            throw failure;
        }
        this.keeping = new Compactor(blocks, catalog::kinds, Compactor.JOINED_BYTES_MAX);
        this.reader = new StoreReader(lock, catalog, blocks);
        this.editor = new StoreEditor(keeping, head, reader, new Conflicts(room.conflicts), unconfirmed);
        this.catchUp = new StoreCatchUp(directory, this, retention, reader, catalog, head, editor);
        room.opened(head);
    }

    /**
     * Opens or makes a store outside the budgets of a node.
     *
     * @param seriesMax how many active series it may have
     * @param clock milliseconds since 1970
     */
    public static SampleStore open(Path directory, int seriesMax, LongSupplier clock) throws IOException {
        return new SampleStore(directory, seriesMax, clock, SampleRoom.unlimited(), 0);
    }

    /** An empty batch for {@link #add}, for samples whose number is bounded elsewhere. */
    public SampleBatch batch() {
        return batch(Arrival.uncounted());
    }

    /** An empty batch whose memory counts in {@code arrival}. */
    public SampleBatch batch(Arrival arrival) {
        return new SampleBatch(this, arrival, false);
    }

    /** An empty batch for the node's own metrics, which the limits of the tenant do not refuse. */
    public SampleBatch ownBatch() {
        return new SampleBatch(this, Arrival.uncounted(), true);
    }

    Optional<StoredSeries> find(SeriesKey key) {
        return catalog.index().find(key);
    }

    /** Finds or creates a series; empty if its tenant or its holder is at a limit. */
    Optional<StoredSeries> make(Labels of, boolean isExempt) {
        return catalog.make(of, isExempt);
    }

    boolean admits(SeriesKey key, Labels labels) {
        return !room.keepsSamples() || catalog.admits(key, labels);
    }

    /** The memory of the store, in which scrapes count their caches too. */
    public SeriesMemory memory() {
        return memory;
    }

    /** Takes ended series of any tenant out of memory, if that is what new series lack. */
    void retireEnded() {
        if (catalog.isBelowSeriesMax()) {
            room.retireEnded();
        }
    }

    /** Sets the listener that gets each batch after it is stored. */
    void whenAdded(Consumer<SampleBatch> hearer) {
        this.hearer = hearer;
    }

    /**
     * Adds the samples of a batch; they are written when it returns, and synced by the next {@link #write}.
     *
     * @throws NoRoomException if the disk or the memory takes no more; some may have been added
     */
    public SampleBatch.Outcome add(SampleBatch batch) {
        try {
            if (!room.keepsSamples()) {
                return new SampleBatch.Outcome(batch.size(), 0, 0, batch.refused());
            }
            long now = clock.getAsLong();
            return append(batch, now - retention().millis(), now + FUTURE_MILLIS, false);
        } finally {
            hearer.accept(batch);
        }
    }

    /**
     * Adds samples that another node has admitted, whatever their age, without the listener.
     *
     * @param mayWin whether they replace the stored values that they beat; see {@link Conflicts}
     */
    public SampleBatch.Outcome addCopies(SampleBatch batch, boolean mayWin) {
        return append(batch, 0, Long.MAX_VALUE, mayWin);
    }

    private SampleBatch.Outcome append(SampleBatch batch, long oldest, long newest, boolean mayWin) {
        Map<StoredSeries, SampleList> rivals = new HashMap<>();
        long now = clock.getAsLong();
        long rawFrom = firstRawDay() * BlockName.DAY_MILLIS;
        boolean isOwn = batch.isOwn();
        boolean isConfirmed = !batch.isDerived() || room.isLeading.getAsBoolean();
        int all = batch.size();
        int outside = 0;
        int refused = 0;
        batch.clear();
        head.makeRoom(isOwn);
        synchronized (lock) {
            for (int i = 0; i < all; i++) {
                long time = batch.time(i);
                double value = batch.value(i);
                if (time < oldest || time > newest) {
                    outside++;
                    continue;
                }
                if (time < rawFrom) {
                    backfilledAt = now;
                }
                Optional<StoredSeries> series = present(batch.series(i), batch.isExempt(i));
                boolean isLate = series.isPresent() && time <= series.get().last;
                if (mayWin && series.isPresent() && (isLate || catalog.mayHaveHad(series.get(), time))) {
                    rivals.computeIfAbsent(series.get(), first -> new SampleList(1))
                            .add(time, value);
                }
                if (series.isEmpty() || !catalog.admit(series.get(), time, value, now, batch.isExempt(i))) {
                    refused++;
                    continue;
                }
                if (!isLate && !catalog.mayHaveHad(series.get(), time)) {
                    reader.snapshots.note(series.get(), time);
                }
                if (!isConfirmed) {
                    unconfirmed.add(series.get(), time, value);
                } else if (head.add(series.get(), time, value, isOwn)) {
                    batch.add(series.get(), time, value, isLate);
                }
            }
        }
        head.commit(isOwn);
        editor.compare(rivals);
        int repeated = all - outside - refused - batch.size();
        room.refused.add(refused + batch.refused());
        return new SampleBatch.Outcome(batch.size(), repeated, outside, refused + batch.refused());
    }

    /** A series that has left memory since it was looked up comes back, if there is room. */
    private Optional<StoredSeries> present(StoredSeries known, boolean isExempt) {
        return known.isGone ? find(known.key).or(() -> make(known.labels, isExempt)) : Optional.of(known);
    }

    /** Throws a {@link NoRoomException} if samples would be refused, before they are unpacked. */
    public void checkRoom() {
        head.makeRoom(false);
    }

    /** Writes the buffered samples to the log and syncs it. */
    public void write() throws IOException {
        head.write();
    }

    /** Writes the head to a block if it is time to, joins blocks, and deletes what is too old. */
    public void maintain() throws IOException {
        maintain(OptionalLong.of(clock.getAsLong()));
    }

    /** The same, with the time by which blocks age; without one they are left alone. */
    void maintain(OptionalLong ageMillis) throws IOException {
        Attempts attempts = new Attempts();
        synchronized (keeping) {
            catalog.sweep();
            if (head.isSealDue() || isBackfillDone()) {
                attempts.attempt(this::seal);
            }
            attempts.attempt(() -> keeping.salvage(SampleBlock::isDamaged));
            attempts.attempt(() -> editor.resolveIfDue(clock.getAsLong()));
            long firstDay = blocks.firstDay();
            if (ageMillis.isPresent()) {
                attempts.attempt(() -> keeping.maintain(retention(), ageMillis.getAsLong(), room.hasDiskRoom()));
            }
            attempts.attempt(blocks::countSetAside);
            long today = BlockName.dayOf(clock.getAsLong());
            if (today != cleanedOn || blocks.firstDay() > firstDay) {
                attempts.attempt(head::forgetUnused);
                cleanedOn = today;
            }
        }
        attempts.finish();
    }

    /** Replaces a damaged file by what memory and its sound parts have. */
    public void repair(String name) throws IOException {
        if (name.equals("tombstones")) {
            catchUp.salvage();
        }
        synchronized (keeping) {
            switch (name.substring(name.indexOf('.') + 1)) {
                case "head" -> seal();
                case "series" -> catalog.salvage();
                case "retention", "usual" -> retention.rewrite();
                default -> keeping.salvage(block -> block.file().endsWith(name));
            }
            blocks.countSetAside();
        }
    }

    /** The marks of the files that have lost samples. */
    public List<Path> losses() {
        return blocks.losses();
    }

    private long firstRawDay() {
        return BlockName.dayOf(clock.getAsLong()) - retention().rawDays();
    }

    private boolean isBackfillDone() {
        return clock.getAsLong() - backfilledAt >= BACKFILL_PAUSE_MILLIS && head.hasDayBefore(firstRawDay());
    }

    public Retention retention() {
        return retention.inForce();
    }

    /** The retention that applies until one is chosen. */
    public Retention usualRetention() {
        return retention.usual();
    }

    /** Whether the retention was chosen, and is not the default for lack of a choice. */
    public boolean isRetentionSet() {
        return retention.chosen().isPresent();
    }

    /** Sets the retention; the next {@link #maintain} applies it. */
    public void retention(Retention next) throws IOException {
        retention.choose(next);
    }

    /** Writes the samples of the head to blocks. */
    void seal() throws IOException {
        head.seal();
    }

    /**
     * Deletes the samples of the series that pass all matchers, and frees their disk and memory.
     */
    public void delete(List<Matcher> matchers, long fromMillis, long toMillis) throws IOException {
        editor.erase(catalog, matchers, fromMillis, toMillis);
    }

    public UnconfirmedSamples unconfirmed() {
        return unconfirmed;
    }

    @Override
    public <T> T isolated(Function<SampleSource, T> query) {
        return reader.isolated(query);
    }

    @Override
    public void read(
            List<Matcher> matchers, long fromMillis, long toMillis, SampleBudget budget, Consumer<Series> each) {
        isolated(snapshot -> {
            snapshot.read(matchers, fromMillis, toMillis, budget, each);
            return null;
        });
    }

    /**
     * Passes on the labels of the series that pass the matchers, without those that have no sample
     * on any day of a range of time. Those of a native histogram come once for each of its parts.
     */
    public void labels(
            List<Matcher> matchers, long fromMillis, long toMillis, SampleBudget budget, Consumer<Labels> each)
            throws IOException {
        reader.labels(matchers, fromMillis, toMillis, budget, each);
    }

    public StoreCatchUp catchUp() {
        return catchUp;
    }

    /** The time of the newest sample, or up to a day before it; 0 if there is none. */
    public long newest() {
        return reader.newest();
    }

    /** Counts of its series. */
    public Cardinality cardinality() {
        return catalog.cardinality();
    }

    /** The approximate size of the files. */
    public long bytes() {
        return blocks.length() + head.logBytes();
    }

    /** The number of blocks that are known to be damaged. */
    public long damagedBlocks() {
        return blocks.damaged();
    }

    /** The samples in memory. */
    public long samplesInMemory() {
        return head.samples();
    }

    /** Flushes and closes the files. */
    @Override
    public void close() throws IOException {
        room.closed(head);
        synchronized (lock) {
            try (head) {
                catalog.close();
            } finally {
                memory.close();
            }
        }
    }
}
