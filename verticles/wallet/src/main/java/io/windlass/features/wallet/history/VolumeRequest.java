package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import java.util.List;
import java.util.Optional;

/** A request for the sums of the transfers since a time. */
public record VolumeRequest(
        @Tenant int tenant,
        @Described.AskedTime long fromNanos,

        @Property(type = EventCut.Text.class, example = "1:1")
        Optional<String> after) {

    public Plan<Wallets> plan() {
        return new TransferVolume(tenant, fromNanos, after.map(EventCut::of).orElse(EventCut.BEGINNING));
    }

    /** The answer. */
    public record Volume(
            @Property("The hours with transfers, oldest first.")
            List<Hour> hours,

            @Property(value = "The last events that were read. Send it as after to go on.", example = "1:5,2:44")
            String cut,

            @Property("Whether the sums reach the newest events.")
            boolean complete)
            implements RecordDocument {}

    record Hour(
            @Property(
                    name = "start",
                    value = "A whole number of hours after from.",
                    example = "2027-01-01T09:00:00.000000000Z")
            long startAtNanos,

            @Described.CurrencyCode String currency,

            @Property(value = "The number of transfers.", example = "2")
            long count,

            @Described.Amount String amount)
            implements RecordDocument {}
}
