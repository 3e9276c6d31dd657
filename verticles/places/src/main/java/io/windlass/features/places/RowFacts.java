package io.windlass.features.places;

import java.lang.ref.SoftReference;
import java.util.Arrays;

/** The attributes by which searches filter the rows of a table, by row number. A page leaves with its last row. */
final class RowFacts {
    private static final int PAGE_ROWS = 1_024;
    private static final int PAGE_BYTES = 80 + PAGE_ROWS * Long.BYTES;

    private Page[] pages = {};
    private int pageCount;

    private static final class Page {
        private final long[] openingKeys = new long[PAGE_ROWS];

        /** The folded names that searches have read. Nothing admits a search, so the collector may drop them. */
        private SoftReference<String[]> names = new SoftReference<>(null);

        private int rows;
    }

    void enters(int row, long openingKey) {
        int number = row / PAGE_ROWS;
        if (number >= pages.length) {
            pages = Arrays.copyOf(pages, 2 * number + 1);
        }
        if (pages[number] == null) {
            pages[number] = new Page();
            pageCount++;
        }
        pages[number].openingKeys[row % PAGE_ROWS] = openingKey;
        pages[number].rows++;
    }

    void leaves(int row) {
        if (--pages[row / PAGE_ROWS].rows == 0) {
            pages[row / PAGE_ROWS] = null;
            pageCount--;
        } else if (name(row) != null) {
            remember(row, null);
        }
    }

    /** See {@link Openings#key}. */
    long openingKey(int row) {
        return pages[row / PAGE_ROWS].openingKeys[row % PAGE_ROWS];
    }

    /** The folded name; null unless it is still {@link #remember remembered}. */
    String name(int row) {
        String[] names = pages[row / PAGE_ROWS].names.get();
        return names == null ? null : names[row % PAGE_ROWS];
    }

    void remember(int row, String foldedName) {
        Page page = pages[row / PAGE_ROWS];
        String[] names = page.names.get();
        if (names == null) {
            names = new String[PAGE_ROWS];
            page.names = new SoftReference<>(names);
        }
        names[row % PAGE_ROWS] = foldedName;
    }

    long memoryBytes() {
        return (long) pageCount * PAGE_BYTES + (long) pages.length * Integer.BYTES;
    }
}
