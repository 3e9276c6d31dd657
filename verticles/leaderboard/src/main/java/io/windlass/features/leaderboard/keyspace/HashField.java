package io.windlass.features.leaderboard.keyspace;

import io.windlass.kernel.record.RecordTable;

/**
 * A field of a hash. Its name and value have one character per byte.
 *
 * @param order its number within the hash, from 1, in the order of insertion
 */
public record HashField(Id id, int tenant, long order, String value) {
    static final RecordTable<Id, HashField> ROWS = RecordTable.of("redis-hash-fields", Id.class, HashField.class);

    /** The key of a field; see {@link KeyRow.Contents#hash}. */
    public record Id(long hash, String name) {}
}
