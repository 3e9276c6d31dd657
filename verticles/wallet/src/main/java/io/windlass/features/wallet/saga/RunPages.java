package io.windlass.features.wallet.saga;

import io.windlass.base.check.Invariant;
import io.windlass.base.wire.LittleEndian;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.table.Key;
import io.windlass.kernel.table.RowCursor;
import io.windlass.kernel.table.Rows;
import java.util.Arrays;

/** The pages of {@link OpenRuns}, as a space of words. A position is the number of a word. */
final class RunPages {
    static final int WORDS = 64;

    private static final int SHIFT = 6;

    private final Rows<long[]> pages;
    private final RowCursor cursor = new RowCursor(OpenRuns.PAGES);
    private final long[] newPage = new long[1 + WORDS];

    /** A copy of the words from {@link #base} on. */
    private final Sink window = new Sink(0);

    private long base;

    RunPages(Rows<long[]> pages) {
        this.pages = pages;
    }

    static long page(long position) {
        return position >>> SHIFT;
    }

    static long nextPage(long position) {
        return (page(position) + 1) << SHIFT;
    }

    /** The index of a word in the row of its page. */
    static int offset(long position) {
        return 1 + (int) (position & WORDS - 1);
    }

    long count() {
        return pages.count();
    }

    /** Writes whole words at {@code start}, behind which nothing is written yet. */
    void append(long start, Sink words) {
        forget();
        long end = start + words.length() / Long.BYTES;
        for (long position = start; position < end; position = nextPage(position)) {
            int from = (int) (position - start) * Long.BYTES;
            int count = (int) (Math.min(end, nextPage(position)) - position);
            int offset = offset(position);
            if (offset == 1) {
                newPage[0] = page(position);
                copy(words.array(), from, newPage, 1, count);
                Arrays.fill(newPage, 1 + count, newPage.length, 0);
                pages.add(newPage);
            } else {
                pages.change(page(position), (row, at) -> copy(words.array(), from, row, at + offset, count));
            }
        }
    }

    private static void copy(byte[] bytes, int from, long[] words, int to, int count) {
        for (int i = 0; i < count; i++) {
            words[to + i] = LittleEndian.u64(bytes, from + i * Long.BYTES);
        }
    }

    /** Removes the pages from that of {@code from} up to that of {@code to}. */
    void remove(long from, long to) {
        for (long page = page(from); page < page(to); page++) {
            pages.remove(Key.of(page));
        }
    }

    /** Drops the copy, since the pages may have changed. */
    void forget() {
        base = 0;
        window.clear();
    }

    /** Makes {@code count} words readable, and returns their offset in {@link #bytes}. Neighbours need no look-up. */
    int read(long position, int count) {
        long offset = (position - base) * Long.BYTES;
        if (offset < 0 || offset + (long) count * Long.BYTES > window.length()) {
            load(position, count);
        }
        return (int) (position - base) * Long.BYTES;
    }

    private void load(long position, int count) {
        long first = page(position) << SHIFT;
        long skipped = (first - base) * Long.BYTES;
        int kept = skipped >= 0 && skipped < window.length() ? window.length() - (int) skipped : 0;
        System.arraycopy(window.array(), window.length() - kept, window.array(), 0, kept);
        window.rewind(kept);
        base = first;
        for (long next = base + kept / Long.BYTES; next < position + count; next += WORDS) {
            Invariant.hold(pages.seek(page(next), cursor), "a page of an open run is missing");
            int at = window.claim(WORDS * Long.BYTES);
            byte[] bytes = window.array();
            for (int i = 0; i < WORDS; i++) {
                LittleEndian.u64(bytes, at + i * Long.BYTES, cursor.word(1 + i));
            }
        }
    }

    /** Valid until the next {@link #read}. */
    byte[] bytes() {
        return window.array();
    }

    long word(long position) {
        int at = read(position, 1);
        return LittleEndian.u64(bytes(), at);
    }
}
