package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.block.BlockName;
import io.windlass.metrics.tsdb.block.BlockWriter;
import io.windlass.metrics.tsdb.block.Blocks;
import io.windlass.metrics.tsdb.block.Resolution;
import io.windlass.metrics.tsdb.block.SampleBlock;
import io.windlass.metrics.tsdb.chunk.Bits;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The samples of a store that no block has yet: in memory, and in the log. Thread-safe; it takes
 * {@link #sealing} before the lock of the store.
 */
final class StoreHead implements Closeable {
    private static final long SEAL_MILLIS = 1_800_000;

    /** The samples that make a seal due: 16 a series, within these bounds. Twice the maximum still fits a block. */
    private static final int SAMPLES_MIN = 1 << 24;

    private static final int SAMPLES_MAX = 3 << 24;
    private static final int SAMPLES_PER_SERIES = 16;
    private static final int WAITING_BYTES = 1 << 17;

    /** A block takes an eighth of the disk of a log, so a full disk gains by sealing this much. */
    private static final int LOG_BYTES_TO_FREE = 1 << 20;

    private static final int SEALS_MAX = 4;

    private final Object lock;
    private final Object sealing = new Object();
    private final SeriesCatalog catalog;
    private final Blocks blocks;
    private final SampleRoom room;
    private final SeriesMemory memory;
    private final LongSupplier clock;
    private final WriteAheadLog log;
    private final Bits scratch = new Bits();

    /** The days of the samples in the head, and of those that are being sealed. */
    private NavigableSet<Long> days = new TreeSet<>();

    private NavigableSet<Long> sealedDays = new TreeSet<>();
    private long lastDay = Long.MIN_VALUE;
    private long samples;
    private long sealedSamples;
    private long headBytes;
    private long cachedBytes;
    private long sealedBytes;
    private long sealedAt;
    private List<StoredSeries> sealed = List.of();
    private long seal;
    private boolean isClosed;
    private volatile Optional<String> logFailure = Optional.empty();
    private volatile Optional<String> sealFailure = Optional.empty();

    /** Replays the log, also beyond the limit of {@code memory}. */
    StoreHead(
            Path directory,
            Object lock,
            SeriesCatalog catalog,
            Blocks blocks,
            SampleRoom room,
            SeriesMemory memory,
            LongSupplier clock)
            throws IOException {
        this.lock = lock;
        this.catalog = catalog;
        this.blocks = blocks;
        this.room = room;
        this.memory = memory;
        this.clock = clock;
        this.sealedAt = clock.getAsLong();
        Map<Integer, StoredSeries> byId = new HashMap<>();
        catalog.index().unordered().forEach(series -> byId.put(series.id, series));
        this.log = WriteAheadLog.open(directory, blocks.lastSeal(), (id, time, value) -> {
            StoredSeries series = byId.get(id);
            if (series != null) {
                catalog.admit(series, time, value, sealedAt, true);
                keep(series, time, value);
            }
        });
        countMemory();
    }

    /** Counts as a cache what the series have not paid for in advance. Called under the lock. */
    private void countMemory() {
        long paid = (long) SeriesHead.PREPAID_BYTES * catalog.index().size();
        long beyond = Math.max(0, headBytes + sealedBytes - paid);
        memory.charge(SeriesMemory.CACHE, beyond - cachedBytes);
        cachedBytes = beyond;
    }

    /**
     * Seals heads until there is memory for a batch. The caller holds no lock, and waits.
     *
     * @param isOwn whether the samples are the node's own, which alerts need most when room is
     *     short
     * @throws NoRoomException if the disk or the memory takes no samples
     */
    void makeRoom(boolean isOwn) {
        if (isOwn && !room.isFull(true)) {
            return;
        }
        Optional<String> refusal = isOwn ? Optional.empty() : room.diskRefusal().or(() -> logFailure);
        for (int i = 0; refusal.isEmpty() && isFull(); i++) {
            if (i >= SEALS_MAX + room.storeCount()) {
                throw NoRoomException.memory(room.arriving().shortage());
            }
            StoreHead largest = room.isFull(false) ? room.largest().orElse(this) : this;
            refusal = largest.relieve(this::isFull);
        }
        if (refusal.isPresent()) {
            throw NoRoomException.disk(refusal.get());
        }
    }

    private boolean isFull() {
        synchronized (lock) {
            return room.isFull(false) || samples > 2 * samplesToSeal();
        }
    }

    private long samplesToSeal() {
        long wanted = (long) SAMPLES_PER_SERIES * catalog.index().size();
        return Math.max(SAMPLES_MIN, Math.min(SAMPLES_MAX, wanted));
    }

    /** Seals if that is still due after other seals; returns the reason if the disk refuses it. */
    Optional<String> relieve(BooleanSupplier isDue) {
        try {
            if (isDue.getAsBoolean()) {
                synchronized (sealing) {
                    if (isDue.getAsBoolean()) {
                        seal();
                    }
                }
            }
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(SampleRoom.refusal(failure));
        }
    }

    /** The reason why the disk takes no samples of this store; empty if it does. Takes no lock. */
    Optional<String> refusal() {
        return logFailure.or(() -> sealFailure.filter(reason -> room.isFull(false)));
    }

    /**
     * Adds a sample; false if it repeats the one before it. Called under the lock.
     *
     * @param isOwn true to keep it in memory alone if the log is behind
     * @throws NoRoomException if the disk does not take the log
     */
    boolean add(StoredSeries series, long time, double value, boolean isOwn) {
        if (log.waiting() > WAITING_BYTES) {
            commit(isOwn);
        }
        boolean isNew = keep(series, time, value);
        if (isNew && log.waiting() <= 2 * WAITING_BYTES) {
            log.add(series.id, time, value);
        }
        return isNew;
    }

    private boolean keep(StoredSeries series, long time, double value) {
        long before = series.head == null ? 0 : series.head.bytes();
        if (series.head == null) {
            series.head = new SeriesHead();
        }
        boolean isNew = series.head.add(time, value, scratch);
        headBytes += series.head.bytes() - before;
        samples += isNew ? 1 : 0;
        if (BlockName.dayOf(time) != lastDay) {
            lastDay = BlockName.dayOf(time);
            days.add(lastDay);
        }
        return isNew;
    }

    /**
     * Hands the waiting samples of all requests to the operating system, so that they outlast the process.
     *
     * @throws NoRoomException if the disk does not take them, unless {@code isOwn}
     */
    void commit(boolean isOwn) {
        synchronized (lock) {
            countMemory();
        }
        Optional<String> failure = logFailure;
        try {
            if (failure.isEmpty()) {
                flush();
            }
        } catch (IOException full) {
            failure = Optional.of(SampleRoom.refusal(full));
            logFailure = failure;
        }
        if (failure.isPresent() && !isOwn) {
            throw NoRoomException.disk(failure.get());
        }
    }

    private void flush() throws IOException {
        synchronized (lock) {
            catalog.file().write();
            log.write();
        }
    }

    /** Writes the buffered samples to the log and syncs it; a success ends the refusals. */
    void write() throws IOException {
        try {
            flush();
            catalog.file().force();
            log.force();
            logFailure = Optional.empty();
        } catch (IOException failure) {
            logFailure = Optional.of(SampleRoom.refusal(failure));
            throw failure;
        }
    }

    boolean isSealDue() {
        synchronized (lock) {
            return samples >= samplesToSeal()
                    || clock.getAsLong() - sealedAt >= SEAL_MILLIS
                    || !sealed.isEmpty()
                    || (log.length() > LOG_BYTES_TO_FREE && !room.hasDiskRoom());
        }
    }

    boolean hasDayBefore(long day) {
        synchronized (lock) {
            return days.lower(day) != null;
        }
    }

    boolean hasManyEnded() {
        return catalog.hasManyEnded();
    }

    /** Writes all samples to blocks, and takes the ended series out of memory. */
    void seal() throws IOException {
        synchronized (sealing) {
            try {
                if (!sealed.isEmpty()) {
                    // The disk did not take these; the newer ones come behind them.
                    writeSealed();
                }
                swap();
                writeSealed();
                catalog.sweep();
                catalog.retire();
                sealFailure = Optional.empty();
            } catch (IOException failure) {
                sealFailure = Optional.of(SampleRoom.refusal(failure));
                throw failure;
            }
        }
    }

    private void swap() throws IOException {
        synchronized (lock) {
            if (isClosed) {
                throw new IOException("the node is stopping");
            }
            catalog.file().write();
            seal = log.rotate() - 1;
            sealed = catalog.index().all().stream()
                    .filter(series -> series.head != null)
                    .toList();
            for (StoredSeries series : sealed) {
                series.sealed = series.head;
                series.head = null;
            }
            sealedDays = days;
            days = new TreeSet<>();
            lastDay = Long.MIN_VALUE;
            sealedSamples = samples;
            sealedBytes = headBytes;
            headBytes = 0;
            samples = 0;
            sealedAt = clock.getAsLong();
        }
    }

    private void writeSealed() throws IOException {
        catalog.file().force();
        List<SampleBlock> fresh = new SealWriter(blocks, sealed, seal).write();
        synchronized (lock) {
            blocks.replace(List.of(), fresh);
            sealed.forEach(series -> series.sealed = null);
            sealed = List.of();
            sealedDays.clear();
            sealedSamples = 0;
            sealedBytes = 0;
            countMemory();
            log.deleteBefore(seal + 1);
        }
    }

    /** Writes rollups as a block, which takes its place among the others by a seal of its own. */
    void adopt(long day, Resolution resolution, Map<Labels, SampleList> rollups) throws IOException {
        synchronized (sealing) {
            for (int i = 0; i == 0 || blocks.hasSeal(day, seal); i++) {
                if (i == SEALS_MAX) {
                    throw new IOException("late samples of the same day keep arriving");
                }
                seal();
            }
            Map<Integer, SampleList> byId = new TreeMap<>();
            rollups.forEach((labels, all) -> byId.put(catalog.copied(labels, all).id, all));
            write();
            BlockName name = new BlockName(day, seal, seal, resolution);
            try (BlockWriter writer = blocks.write(name)) {
                for (Map.Entry<Integer, SampleList> series : byId.entrySet()) {
                    writer.add(series.getKey(), series.getValue());
                }
                writer.finish();
            }
            blocks.replace(List.of(), List.of(blocks.open(name)));
        }
    }

    /** The newest day up to {@code dayMax} that may have got samples from a time on. */
    Optional<Long> changedDay(long sinceMillis, long dayMax) {
        synchronized (lock) {
            NavigableSet<Long> all = new TreeSet<>(days);
            all.addAll(sealedDays);
            blocks.all().stream()
                    .filter(block -> block.writtenMillis() >= sinceMillis)
                    .forEach(block -> all.add(block.name().day()));
            return Optional.ofNullable(all.floor(dayMax));
        }
    }

    /** Forgets the series that have samples neither here nor in a block. */
    void forgetUnused() throws IOException {
        synchronized (sealing) {
            catalog.forgetUnused(blocks.series());
        }
    }

    /** The memory that a seal frees. */
    long bytes() {
        return memory.cached();
    }

    long samples() {
        synchronized (lock) {
            return samples + sealedSamples;
        }
    }

    long logBytes() {
        return log.length();
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        log.close();
    }
}
