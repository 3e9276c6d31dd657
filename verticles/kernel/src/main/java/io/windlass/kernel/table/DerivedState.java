package io.windlass.kernel.table;

/**
 * What a table has derived from its rows. A child of a split copies it instead of reading each row.
 *
 * @param index a copy that no table changes
 * @param tombstones the number of ended rows in a numbered table
 */
record DerivedState(RowIndex index, long digest, long tombstones) {}
