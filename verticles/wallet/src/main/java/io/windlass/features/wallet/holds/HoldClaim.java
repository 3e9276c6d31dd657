package io.windlass.features.wallet.holds;

import io.windlass.kernel.record.RecordTable;

/**
 * A hold that a leg has tried to place, capture or void, and that waits for its group's decision.
 * An existing hold leaves the table of holds meanwhile, so it cannot change or expire.
 *
 * @param hold the hold before the legs of the group
 * @param begunAt the sequence of the try if the hold is new; otherwise 0
 */
public record HoldClaim(Hold.Id id, Hold hold, long begunAt) {
    public static final RecordTable<Hold.Id, HoldClaim> ROWS =
            RecordTable.of("claimed-holds", Hold.Id.class, HoldClaim.class);

    public boolean isNew() {
        return begunAt != 0;
    }
}
