package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.memory.Holder;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.EndedSeries.Ended;
import io.windlass.metrics.tsdb.block.Blocks;
import io.windlass.metrics.tsdb.block.NewestSamples;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/**
 * All series of a store, and their limits. Thread-safe by the lock of the store.
 *
 * <pre>
 *   active --stale marker, or silence--> ended --seal of the head--> in EndedSeries
 *      ^--------------- a new sample ------'-------------------------------'
 * </pre>
 *
 * <p>A series keeps its id as long as it has samples. Only active series count against the limit.
 *
 * <p>Some series are stored although their holder has no room: {@code up}, the node's own, and those that another node
 * or an earlier run has admitted. They are only cached: each seal moves them to {@link EndedSeries}, and their next
 * sample brings them back.
 */
final class SeriesCatalog implements Closeable {
    /** A series without a sample of this age has ended. */
    static final long SILENCE_MILLIS = 1_200_000;

    private static final long SWEEP_MILLIS = 60_000;

    /** The memory of a store without series, mostly a record of its log. */
    private static final int STORE_BYTES = 100_000;

    private final Object lock;
    private final int seriesMax;
    private final SeriesMemory memory;
    private final LongSupplier clock;
    private final SeriesIndex index;
    private final EndedSeries retired;
    private final SeriesFile file;
    private final AtomicInteger active = new AtomicInteger();
    private final AtomicInteger retirements = new AtomicInteger();
    private int nextId = 1;
    private long sweptAt;

    /** The start of this process, or the newest sample of a series that has left memory since. */
    private volatile long forgottenUntil;

    /** Opens all series, also beyond the limits. Those with samples in the log come into memory. */
    SeriesCatalog(Path directory, Object lock, Blocks blocks, int seriesMax, SeriesMemory memory, LongSupplier clock)
            throws IOException {
        this.lock = lock;
        this.seriesMax = seriesMax;
        this.memory = memory;
        this.clock = clock;
        this.index = new SeriesIndex(memory);
        this.retired = new EndedSeries(directory, memory);
        this.sweptAt = clock.getAsLong();
        this.forgottenUntil = sweptAt;
        memory.charge(STORE_BYTES);
        BitSet logged = WriteAheadLog.series(directory);
        NewestSamples newest = new NewestSamples(blocks.all());
        // Samples may outlast the record of their series, and must not become those of another.
        nextId = Math.max(logged.length(), blocks.lastSeries() + 1);
        try {
            this.file = SeriesFile.open(
                    directory.resolve("series"), entry -> restore(entry, logged.get(entry.id()), newest));
        } catch (IOException | RuntimeException failure) {
            retired.close();
            throw failure;
        }
    }

    private void restore(SeriesFile.Entry entry, boolean isLogged, NewestSamples newest) {
        int id = entry.id();
        nextId = Math.max(nextId, id + 1);
        if (!isLogged && newest.endOfDay(id) < 0) {
            return;
        }
        Labels labels = entry.key().labels();
        OptionalLong last = isLogged ? OptionalLong.empty() : newest.activeAt(id, clock.getAsLong() - SILENCE_MILLIS);
        int hour = EndedSeries.hourOf(newest.endOfDay(id));
        Ended ended = new Ended(id, entry.place(), hour, Downsampling.Kind.of(labels), last.orElse(Long.MIN_VALUE));
        Optional<Holder> holder = isLogged || last.isPresent() ? holderWithRoom(labels) : Optional.empty();
        if (isLogged || holder.isPresent()) {
            activate(entry.key(), labels, ended, holder);
        } else {
            retired.add(entry.key(), labels, ended);
        }
    }

    private Optional<Holder> holderWithRoom(Labels labels) {
        return Optional.of(memory.holderOf(labels)).filter(memory::admits);
    }

    private StoredSeries activate(SeriesKey key, Labels labels, Ended stored, Optional<Holder> holder) {
        StoredSeries series = index.add(stored.id(), key, labels, holder.orElse(SeriesMemory.CACHE));
        series.last = stored.activeAt();
        series.place = stored.place();
        series.hour = stored.hour();
        active.incrementAndGet();
        return series;
    }

    SeriesIndex index() {
        return index;
    }

    SeriesFile file() {
        return file;
    }

    Cardinality cardinality() {
        int counted = active.get();
        return new Cardinality(index, counted, index.size() - counted + retired.size(), seriesMax, memory);
    }

    /**
     * Finds, revives or creates a series; empty if its tenant or its holder is at a limit.
     *
     * @param isExempt whether no limit refuses it
     * @throws WireException if its labels are too long
     */
    Optional<StoredSeries> make(Labels labels, boolean isExempt) {
        SeriesKey key = SeriesKey.of(labels);
        key.checkLength();
        synchronized (lock) {
            Optional<StoredSeries> known = index.find(key);
            if (known.isPresent()) {
                return known;
            }
            Optional<Holder> holder = holderWithRoom(labels);
            Optional<Ended> stored = findRetired(key);
            if (!isExempt && !admitsNew(labels, holder) && !isActive(stored)) {
                return Optional.empty();
            }
            stored.ifPresent(found -> retired.remove(key, found));
            return Optional.of(activate(key, labels, stored.orElseGet(() -> create(key, labels)), holder));
        }
    }

    /** Whether {@link #make} would return a series now. */
    boolean admits(SeriesKey key, Labels labels) {
        synchronized (lock) {
            return index.find(key).isPresent()
                    || admitsNew(labels, holderWithRoom(labels))
                    || isActive(findRetired(key));
        }
    }

    private boolean admitsNew(Labels labels, Optional<Holder> holder) {
        return hasPlace() && (holder.isPresent() || labels.get(Labels.METRIC).equals("up"));
    }

    private boolean isActive(Optional<Ended> stored) {
        return stored.isPresent() && stored.get().activeAt() >= clock.getAsLong() - SILENCE_MILLIS;
    }

    private Optional<Ended> findRetired(SeriesKey key) {
        try {
            return retired.find(key, file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * Finds, revives or creates the series of samples that another node has admitted, whatever the
     * limits are. It counts as active only if they are recent.
     */
    StoredSeries copied(Labels labels, SampleList samples) {
        int last = samples.size() - 1;
        synchronized (lock) {
            StoredSeries series = make(labels, true).orElseThrow();
            admit(series, samples.time(last), samples.value(last), clock.getAsLong(), true);
            return series;
        }
    }

    private Ended create(SeriesKey key, Labels labels) {
        int id = nextId;
        nextId = Math.incrementExact(id);
        return new Ended(id, file.add(id, key), 0, Downsampling.Kind.of(labels), Long.MIN_VALUE);
    }

    private boolean hasPlace() {
        if (active.get() >= seriesMax) {
            sweep();
        }
        return active.get() < seriesMax;
    }

    /** Whether a refusal of a new series is due to memory. */
    boolean isBelowSeriesMax() {
        return active.get() < seriesMax;
    }

    /**
     * Notes a sample; false if it would make one active series too many. Called under the lock.
     *
     * @param isExempt whether no limit applies
     */
    boolean admit(StoredSeries series, long time, double value, long nowMillis, boolean isExempt) {
        if (time <= series.last) {
            return true;
        }
        boolean isEnded = Series.isStale(value) || time < nowMillis - SILENCE_MILLIS;
        if (series.isEnded && !isEnded && !isExempt && !hasPlace()) {
            return false;
        }
        series.last = time;
        mark(series, isEnded);
        return true;
    }

    /** Whether a series may have got a sample of a time before it came into memory. */
    boolean mayHaveHad(StoredSeries series, long time) {
        return time <= forgottenUntil && EndedSeries.hourOf(time) <= series.hour;
    }

    private void mark(StoredSeries series, boolean isEnded) {
        if (series.isEnded != isEnded) {
            series.isEnded = isEnded;
            active.addAndGet(isEnded ? -1 : 1);
        }
    }

    /** Ends the silent series, at most once a minute. */
    void sweep() {
        long now = clock.getAsLong();
        synchronized (lock) {
            if (Math.abs(now - sweptAt) < SWEEP_MILLIS) {
                return;
            }
            for (StoredSeries series : index.unordered()) {
                if (series.newest() < now - SILENCE_MILLIS) {
                    mark(series, true);
                }
            }
            sweptAt = now;
        }
    }

    /** Whether enough series have ended to be worth a seal ahead of its time. */
    boolean hasManyEnded() {
        return index.size() - active.get() > index.size() / 16;
    }

    /** Takes the ended and the cached series whose samples are all in blocks out of memory. */
    void retire() throws IOException {
        synchronized (lock) {
            file.write();
            List<StoredSeries> gone = index.unordered().stream()
                    .filter(series -> (series.isEnded || series.isCached()) && !series.isHeld())
                    .toList();
            for (StoredSeries series : gone) {
                forgottenUntil = Math.max(forgottenUntil, series.last);
                int hour = Math.max(series.hour, EndedSeries.hourOf(series.last));
                long activeAt = series.isEnded ? Long.MIN_VALUE : series.newest();
                retired.add(
                        series.key,
                        series.labels,
                        new Ended(series.id, series.place, hour, Downsampling.Kind.of(series.labels), activeAt));
            }
            retirements.incrementAndGet();
            remove(gone);
        }
    }

    private void remove(List<StoredSeries> gone) {
        gone.forEach(series -> mark(series, true));
        index.remove(gone);
        for (StoredSeries series : index.unordered()) {
            series.successor = null;
            if (!series.parts.isEmpty()) {
                series.parts.values().removeIf(part -> part.isGone);
            }
        }
    }

    /**
     * Forgets the series without samples. Their memory is free even if the file cannot be written.
     *
     * @param used the ids in blocks; no seal may run meanwhile
     */
    void forgetUnused(BitSet used) throws IOException {
        synchronized (lock) {
            remove(index.unordered().stream()
                    .filter(series -> !used.get(series.id) && !series.isHeld())
                    .toList());
            retired.rebuild(used::get);
            index.unordered().forEach(series -> used.set(series.id));
            if (file.size() > index.size() + retired.size()) {
                rewrite(used);
            }
        }
    }

    /** Writes the file anew, and forgets the ended series whose records are damaged. */
    void salvage() throws IOException {
        synchronized (lock) {
            BitSet sound = file.mend(index.unordered());
            retired.rebuild(sound::get);
            rewrite(sound);
        }
    }

    private void rewrite(BitSet ids) throws IOException {
        file.retain(ids, moved -> {
            retired.move(moved);
            index.unordered().forEach(series -> series.place = moved.applyAsLong(series.place));
        });
    }

    /** The kinds of all series by their ids. */
    IntFunction<Downsampling.Kind> kinds() {
        Map<Downsampling.Kind, BitSet> ids = Map.of(
                Downsampling.Kind.COUNT,
                new BitSet(),
                Downsampling.Kind.PART,
                new BitSet(),
                Downsampling.Kind.OTHER,
                new BitSet());
        synchronized (lock) {
            index.unordered()
                    .forEach(series ->
                            ids.get(Downsampling.Kind.of(series.labels)).set(series.id));
            retired.forEach(ended -> ids.get(ended.kind()).set(ended.id()));
        }
        return id -> ids.get(Downsampling.Kind.COUNT).get(id)
                ? Downsampling.Kind.COUNT
                : ids.get(Downsampling.Kind.PART).get(id) ? Downsampling.Kind.PART : Downsampling.Kind.OTHER;
    }

    /**
     * The series that pass {@code matchers}, without some that have no sample from a time on.
     *
     * @param after the id behind which they begin
     */
    SelectedSeries select(List<Matcher> matchers, long fromMillis, int after, SampleBudget budget) throws IOException {
        while (true) {
            SelectedSeries selected = new SelectedSeries(matchers, after, file, budget);
            boolean isWhole = false;
            try {
                int before;
                synchronized (lock) {
                    before = retirements.get();
                    retired.candidates(matchers, fromMillis, selected::add);
                    selected.openFile();
                }
                selected.add(index.select(matchers, budget::checkTime));
                // A series that was retired in between would be in neither part.
                isWhole = before == retirements.get();
                if (isWhole) {
                    return selected;
                }
            } finally {
                if (!isWhole) {
                    selected.close();
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        retired.close();
        file.close();
    }
}
