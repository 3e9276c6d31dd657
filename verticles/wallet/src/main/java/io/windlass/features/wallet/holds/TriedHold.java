package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.kernel.record.RecordTable;

/**
 * A hold for an account in another partition, which has not answered.
 *
 * @param id of the hold
 * @param begunAt the sequence of its first event
 * @param timeNanos the time of that event
 * @param cause the request
 */
public record TriedHold(OpenGroup.Id id, long begunAt, long timeNanos, HoldAcross cause) {
    public static final RecordTable<OpenGroup.Id, TriedHold> ROWS =
            RecordTable.of("tried-holds", OpenGroup.Id.class, TriedHold.class);
}
