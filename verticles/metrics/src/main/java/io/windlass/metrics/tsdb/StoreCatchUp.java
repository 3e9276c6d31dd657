package io.windlass.metrics.tsdb;

import io.windlass.base.wire.Source;
import java.io.IOException;

/** Both sides of a catch-up between the stores of one tenant on two nodes. Thread-safe. */
public final class StoreCatchUp {
    private static final int PAGE_SAMPLES = 250_000;

    /** The memory of a sample on either side, in a page that has twice its share of them. */
    private static final int SAMPLE_BYTES = 200;

    private final SampleStore store;
    private final RetentionFile retention;
    private final StoreReader reader;
    private final SeriesCatalog catalog;
    private final StoreHead head;
    private final SampleRoom room;

    StoreCatchUp(
            SampleStore store,
            RetentionFile retention,
            StoreReader reader,
            SeriesCatalog catalog,
            StoreHead head,
            SampleRoom room) {
        this.store = store;
        this.retention = retention;
        this.reader = reader;
        this.catalog = catalog;
        this.head = head;
        this.room = room;
    }

    /** Reads a page of the samples that have arrived from {@code sinceMillis} on, and of others. */
    public StorePage read(long sinceMillis, StorePage.Cursor cursor) throws IOException {
        long samplesMax = Math.min(PAGE_SAMPLES, room.arriving().limit() / SAMPLE_BYTES);
        return new PageWriter(reader, catalog, sinceMillis, samplesMax)
                .write(cursor, head.changedDay(sinceMillis, cursor.day()), retention);
    }

    /**
     * Stores what is new in a page. Its retention comes first, as it decides what is kept.
     *
     * @param isNew whether this node fetches all samples, and takes the default of the others
     * @param isAuthority whether the sender's retention replaces one that was set here
     * @throws NoRoomException if the disk or the memory takes no more
     */
    public void merge(Source page, boolean isNew, boolean isAuthority) throws IOException {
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
        store.checkRoom();
        try (Arrival memory = room.arrivalOfCopies()) {
            SampleBatch raw = store.batch(memory);
            new PageMerge(reader, catalog, raw).merge(page, head);
            store.addCopies(raw);
        }
        if (catalog.isOverMemory()) {
            room.retireEnded();
        }
    }
}
