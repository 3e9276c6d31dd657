package io.windlass.features.leaderboard.keyspace;

import io.windlass.kernel.record.RecordTable;

/**
 * The lease of a transaction between partitions on a tenant's keys in this one. Other writes wait meanwhile.
 *
 * @param token the sequence of its event; a step of the transaction is refused without it
 */
public record KeyLock(int tenant, long token, long untilNanos) {
    public static final RecordTable<Integer, KeyLock> ROWS =
            RecordTable.of("redis-locks", Integer.class, KeyLock.class);
}
