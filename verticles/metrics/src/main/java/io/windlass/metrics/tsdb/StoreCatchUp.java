package io.windlass.metrics.tsdb;

import io.windlass.base.wire.Source;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.tsdb.block.RecordFile;
import io.windlass.metrics.tsdb.chunk.SampleList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Both sides of a catch-up between the stores of one tenant on two nodes. Thread-safe.
 *
 * <p>A page has the tombstones of its sender. The receiver applies to its store those that it lacks, and to the page
 * those that the sender lacks. So deleted samples never return, and a range can be filled again after its deletion.
 */
public final class StoreCatchUp {
    private static final int PAGE_SAMPLES = 250_000;
    private static final int PAGE_SAMPLES_MIN = 10_000;

    /** The memory of a sample on either side, in a page that has twice its share of them. */
    private static final int SAMPLE_BYTES = 200;

    /** The newest tombstones of this size are kept: about 2,000. */
    private static final int TOMBSTONE_BYTES = 1 << 17;

    private final Path file;
    private final SampleStore store;
    private final RetentionFile retention;
    private final StoreReader reader;
    private final SeriesCatalog catalog;
    private final StoreHead head;
    private final SampleRoom room;
    private final StoreEditor editor;

    StoreCatchUp(
            Path directory,
            SampleStore store,
            RetentionFile retention,
            StoreReader reader,
            SeriesCatalog catalog,
            StoreHead head,
            StoreEditor editor) {
        this.file = directory.resolve("tombstones");
        this.store = store;
        this.retention = retention;
        this.reader = reader;
        this.catalog = catalog;
        this.head = head;
        this.room = store.room;
        this.editor = editor;
    }

    /** Deletes samples, and keeps a tombstone that spares those of later times. */
    public synchronized void delete(Tombstone asked) throws IOException {
        long newest = Math.max(asked.atMillis(), newest(asked).orElse(0));

        store.delete(asked.matchers(), asked.fromMillis(), asked.toMillis());
        save(tombstones(List.of(new Tombstone(
                asked.atMillis(), asked.selector(), asked.fromMillis(), Math.min(newest, asked.toMillis())))));
    }

    /** Whether values of other nodes have won, and are not on the disk yet. */
    public boolean hasConflicts() {
        return !editor.conflicts().isEmpty();
    }

    /** See {@link SampleBatch#losers}. It reads the store only for samples that are out of order. */
    BitSet losers(SampleBatch batch) {
        Map<StoredSeries, SampleList> late = new HashMap<>();
        BitSet indexes = new BitSet();
        for (int i = 0; i < batch.size(); i++) {
            if (batch.isLate(i) || catalog.mayHaveHad(batch.series(i), batch.time(i))) {
                late.computeIfAbsent(batch.series(i), series -> new SampleList(1))
                        .add(batch.time(i), batch.value(i));
                indexes.set(i);
            }
        }
        late.values().forEach(SampleList::order);
        late.replaceAll(reader::firstValues);
        for (int i = indexes.nextSetBit(0); i >= 0; i = indexes.nextSetBit(i + 1)) {
            SampleList stored = late.get(batch.series(i));
            double first = stored.value(stored.indexOf(batch.time(i)));
            indexes.set(i, Conflicts.beats(first, batch.value(i)) || Conflicts.beats(batch.value(i), first));
        }
        return indexes;
    }

    /** The time of the newest sample in memory of a tombstone's series; empty if the store has no such series. */
    private OptionalLong newest(Tombstone of) throws IOException {
        LongSummaryStatistics times = new LongSummaryStatistics();
        try (SelectedSeries selected =
                catalog.select(of.matchers(), of.fromMillis(), 0, new SampleBudget(Long.MAX_VALUE))) {
            selected.forEach(series -> times.accept(series.last));
        }
        return times.getCount() == 0 ? OptionalLong.empty() : OptionalLong.of(times.getMax());
    }

    /** The newest among the tombstones of the file and {@code more}. */
    private Set<Tombstone> tombstones(List<Tombstone> more) throws IOException {
        NavigableSet<Tombstone> all = new TreeSet<>(Tombstone.ORDER);
        if (Files.exists(file)) {
            RecordFile.read(file, (record, place) -> all.add(Tombstone.read(new Source(SeriesFile.rest(record)))));
        }
        more.stream().filter(one -> one.toBytes().length <= TOMBSTONE_BYTES).forEach(all::add);
        Set<Tombstone> newest = new TreeSet<>(Tombstone.ORDER);
        for (int bytes = 0; bytes < TOMBSTONE_BYTES && !all.isEmpty(); ) {
            bytes += all.first().toBytes().length;
            newest.add(all.pollFirst());
        }
        return newest;
    }

    private void save(Set<Tombstone> all) throws IOException {
        RecordFile.replace(file, next -> all.stream().map(Tombstone::toBytes).forEach(one -> next.add(one, one.length)))
                .close();
        RecordFile.forceName(file);
    }

    /** Writes the sound tombstones again. */
    synchronized void salvage() throws IOException {
        save(tombstones(List.of()));
    }

    /** Applies the tombstones that are new here, and returns those that their sender lacks. */
    private Set<Tombstone> exchange(List<Tombstone> theirs) throws IOException {
        Set<Tombstone> known = tombstones(List.of());
        Set<Tombstone> all = tombstones(theirs);
        for (Tombstone one : all) {
            if (!known.contains(one) && newest(one).isPresent()) {
                store.delete(one.matchers(), one.fromMillis(), one.toMillis());
            }
        }
        if (!known.containsAll(all)) {
            save(all);
        }
        theirs.forEach(all::remove);
        return all;
    }

    /** Reads a page of the samples that have arrived from {@code sinceMillis} on, and of others. */
    public StorePage read(long sinceMillis, StorePage.Cursor cursor) throws IOException {
        Set<Tombstone> applied = tombstones(List.of());
        long samplesMax = Math.min(
                PAGE_SAMPLES, Math.max(PAGE_SAMPLES_MIN, room.arriving().free() / SAMPLE_BYTES));
        return new PageWriter(reader, catalog, editor.conflicts(), sinceMillis, samplesMax)
                .write(cursor, head.changedDay(sinceMillis, cursor.day()), retention, applied);
    }

    /**
     * Stores what is new in a page. Its retention comes first, as it decides what is kept.
     *
     * @param isNew whether this node fetches all samples, and takes the default of the others
     * @param isAuthority whether the sender's retention replaces one that was set here
     * @throws NoRoomException if the disk or the memory takes no more
     */
    public synchronized void merge(Source page, boolean isNew, boolean isAuthority) throws IOException {
        int flags = page.u8();
        if (isNew && (flags & StorePage.RELEASED) != 0) {
            retention.usual(Retention.RELEASED);
        }
        if ((flags & StorePage.CHOSEN) != 0) {
            Retention theirs = new Retention(page.u32(), page.u32(), page.u32());
            if (!store.isRetentionSet() || (isAuthority && !theirs.equals(store.retention()))) {
                store.retention(theirs);
            }
        }
        Set<Tombstone> missed =
                exchange(page.list((flags & StorePage.TOMBSTONES) == 0 ? 0 : page.u32(), Tombstone::read));
        store.checkRoom();
        try (Arrival memory = room.arrivalOfCopies()) {
            new PageMerge(reader, catalog, store, memory).merge(page, head, missed);
        }
    }
}
