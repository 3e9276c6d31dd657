package io.windlass.features.wallet.standing;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;

/**
 * Keeps new requests off a stripe while an edge acts on the sum of all stripes. They wait meanwhile.
 *
 * @param name of the account
 * @param owner identifies the request that has the lock
 * @param untilNanos when it ends, should that edge fail
 */
public record StripeLock(Id128 name, long owner, long untilNanos) {
    public static final RecordTable<Id128, StripeLock> ROWS =
            RecordTable.of("stripe-locks", Id128.class, StripeLock.class);

    /** Longer than a request may take. */
    public static final long NANOS = 15_000_000_000L;
}
