package io.windlass.kernel.table;

/**
 * The index and digest of a table. A child of a split copies them instead of reading each row.
 *
 * @param index a copy that no table changes
 * @param tombstones the number of ended rows in a numbered table
 */
record DerivedState(RowIndex index, long digest, long tombstones) {}
