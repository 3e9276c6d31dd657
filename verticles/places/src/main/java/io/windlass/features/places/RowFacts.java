package io.windlass.features.places;

import java.util.Arrays;

/** The attributes by which searches filter the rows of a table, by row number. */
final class RowFacts {
    private static final int ROWS_MIN = 1_024;
    private static final int TEXT_BYTES = 48;

    private long[] openingKeys = {};

    /** The folded names that searches have read; null for other rows. */
    private String[] names = {};

    private long nameBytes;

    void enters(int row, long openingKey) {
        if (row >= openingKeys.length) {
            openingKeys = Arrays.copyOf(openingKeys, Math.max(ROWS_MIN, row + row / 2));
        }
        openingKeys[row] = openingKey;
    }

    void leaves(int row) {
        if (name(row) != null) {
            nameBytes -= bytes(names[row]);
            names[row] = null;
        }
    }

    /** See {@link Openings#key}. */
    long openingKey(int row) {
        return openingKeys[row];
    }

    /** The folded name; null unless it has been {@link #remember remembered}. */
    String name(int row) {
        return row < names.length ? names[row] : null;
    }

    void remember(int row, String foldedName) {
        if (row >= names.length) {
            names = Arrays.copyOf(names, openingKeys.length);
        }
        names[row] = foldedName;
        nameBytes += bytes(foldedName);
    }

    long memoryBytes() {
        return (long) (openingKeys.length + names.length) * Long.BYTES + nameBytes;
    }

    private static long bytes(String name) {
        return TEXT_BYTES + (long) name.length() * Character.BYTES;
    }
}
