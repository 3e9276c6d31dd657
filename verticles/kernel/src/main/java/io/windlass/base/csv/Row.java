package io.windlass.base.csv;

import java.util.List;

/**
 * A row of a CSV table.
 *
 * @param number the number of its first line in the file, from 1
 * @param cells the trimmed cells, without trailing empty ones
 * @param isWhole false if its quotes are unbalanced
 */
public record Row(long number, List<String> cells, boolean isWhole) {
    /** A cell, empty text if there is none. */
    public String cell(int index) {
        return index >= 0 && index < cells.size() ? cells.get(index) : "";
    }
}
