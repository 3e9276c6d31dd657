package io.windlass.kernel.record.archive;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.record.words.RowPlace;
import io.windlass.kernel.rule.Generations;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowNotFetchedException;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The two ageing tables of a {@link RecordArchive}.
 *
 * <pre>
 *   name        key of the main row (2 words) | kind u32, generation u32 | sequence | reference
 *   page        (number + 1) * 2^16 | sequence | 488 bytes
 *   reference   offset in the bytes of all pages (48 bits) | length (16 bits)
 * </pre>
 *
 * <p>The number of a page stands where an id has its time, which leads a search to the right file.
 *
 * <p>A row that has yet to be fetched reads as missing and makes the store {@link #isIncomplete},
 * so that one attempt of a reader declares many rows.
 */
final class ArchiveStore {
    private static final int LENGTH_BITS = 16;
    private static final int TIME_SHIFT = 16;
    private static final int NAME_REFERENCE = 4;

    /** Eight pages fill a block of a file. */
    private static final int PAGE_WORDS = 63;

    private static final int PAGE_HEAD = 2;
    private static final int PAGE_BYTES = (PAGE_WORDS - PAGE_HEAD) * Long.BYTES;

    private final Rows<long[]> names;
    private final Rows<long[]> pages;
    private boolean isIncomplete;

    /** An ageing table of plain words, whose sequence follows the key. */
    record Layout(String name, int keyWords, int words, int timeWord) implements RowType<long[]> {
        static Layout ofNames(String name) {
            return new Layout(name, NAME_REFERENCE - 1, NAME_REFERENCE + 1, -1);
        }

        static Layout ofPages(String name) {
            return new Layout(name, 1, PAGE_WORDS, 0);
        }

        @Override
        public boolean isAppendOnly() {
            return true;
        }

        @Override
        public int sequenceWord() {
            return keyWords;
        }

        @Override
        public boolean isCold() {
            return true;
        }

        @Override
        public void write(long[] row, long[] target, int at) {
            System.arraycopy(row, 0, target, at, words);
        }

        @Override
        public long[] read(long[] source, int at) {
            return Arrays.copyOfRange(source, at, at + words);
        }
    }

    /** The blobs of one event, which know their references before they are stored. */
    static final class Batch {
        private final List<Blob> blobs = new ArrayList<>();
        private long offset;

        private Batch(long offset) {
            this.offset = offset;
        }

        /** Adds a blob and returns its reference. */
        long add(Blob blob) {
            long reference = offset << LENGTH_BITS | blob.length();
            blobs.add(blob);
            offset += blob.length();
            return reference;
        }

        List<Blob> from(int first) {
            return List.copyOf(blobs.subList(first, blobs.size()));
        }
    }

    ArchiveStore(Rows<long[]> names, Rows<long[]> pages) {
        this.names = names;
        this.pages = pages;
    }

    boolean isEmpty() {
        return names.count() == 0;
    }

    /** Whether a row was missed since {@link #reset}. */
    boolean isIncomplete() {
        return isIncomplete;
    }

    void reset() {
        isIncomplete = false;
    }

    /** The number of times that a bundle was archived. */
    int generations(BundleName name) {
        return Generations.count(generation -> has(name, generation));
    }

    /** Whether a bundle was archived with this generation, counted from 0. */
    boolean has(BundleName name, int generation) {
        return lookUp(names, key(name, generation)).isPresent();
    }

    /** The bundle as it was archived last. */
    Optional<Blob> newest(BundleName name) {
        int count = generations(name);
        return count == 0
                ? Optional.empty()
                : lookUp(names, key(name, count - 1)).flatMap(row -> read(row[NAME_REFERENCE]));
    }

    /** The blob under a reference; empty if it has yet to be fetched. */
    Optional<Blob> read(long reference) {
        long offset = reference >>> LENGTH_BITS;
        int length = (int) (reference & RowPlace.mask(LENGTH_BITS));
        int skipped = (int) (offset % PAGE_BYTES);
        Sink sink = new Sink(length + 2 * PAGE_BYTES);
        boolean isWhole = true;
        for (long page = offset / PAGE_BYTES; page * PAGE_BYTES < offset + length; page++) {
            Optional<long[]> row = lookUp(pages, Key.of(pageKey(page)));
            isWhole &= row.isPresent();
            for (int word = PAGE_HEAD; isWhole && word < PAGE_WORDS; word++) {
                sink.u64(row.get()[word]);
            }
        }
        Invariant.hold(isWhole || isIncomplete, "a page of the archive is missing");
        return isWhole
                ? Optional.of(new Blob(Arrays.copyOfRange(sink.array(), skipped, skipped + length)))
                : Optional.empty();
    }

    /** Begins the blobs of the next event. */
    Batch batch() {
        return new Batch(pages.count() * PAGE_BYTES);
    }

    void addName(BundleName name, int generation, long reference, long sequence) {
        Key key = key(name, generation);
        names.add(new long[] {key.first(), key.second(), key.third(), sequence, reference});
    }

    /** Stores a batch in whole pages. */
    void add(Batch batch, long sequence) {
        Sink sink = new Sink(PAGE_BYTES);
        batch.blobs.forEach(blob -> blob.appendTo(sink));
        sink.raw(new byte[Math.floorMod(-sink.length(), PAGE_BYTES)]);
        Source source = new Source(sink.toBytes());
        while (source.remaining() > 0) {
            long[] row = new long[PAGE_WORDS];
            row[0] = pageKey(pages.count());
            row[1] = sequence;
            for (int word = PAGE_HEAD; word < PAGE_WORDS; word++) {
                row[word] = source.u64();
            }
            pages.add(row);
        }
    }

    private Optional<long[]> lookUp(Rows<long[]> rows, Key key) {
        try {
            return rows.lookUp(key);
        } catch (RowNotFetchedException missing) {
            isIncomplete = true;
            return Optional.empty();
        }
    }

    private static Key key(BundleName name, int generation) {
        return new Key(name.first(), name.second(), (long) name.kind() << Integer.SIZE | generation, 0);
    }

    private static long pageKey(long page) {
        return (page + 1) << TIME_SHIFT;
    }
}
