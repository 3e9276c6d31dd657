package io.windlass.features.leaderboard.keyspace;

import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.record.RecordTable;
import java.util.Optional;

/**
 * The lease of a transaction between partitions on a tenant's keys in this one. Other writes wait meanwhile.
 *
 * @param id that of the transaction, the same in all its partitions
 * @param round rises when a plan takes the transaction over; steps of earlier rounds are refused
 * @param step the number of the transaction's newest step that has written here, from 1
 * @param work the transaction, unless it is too large for a row
 */
public record KeyLock(int tenant, long id, int round, int step, long untilNanos, Optional<RespBatch> work) {
    public static final RecordTable<Integer, KeyLock> ROWS =
            RecordTable.of("redis-locks", Integer.class, KeyLock.class);
}
