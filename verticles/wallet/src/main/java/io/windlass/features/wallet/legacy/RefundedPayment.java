package io.windlass.features.wallet.legacy;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Reversals;
import io.windlass.kernel.rule.CommandId;
import java.util.ArrayList;
import java.util.List;

/**
 * A payment of a stay that was made up to format 5, which goes back by the stay's refunds and by a client's reversals.
 * The partition of the hotel's account keeps their sums among its {@link Reversals}. Amounts are minor units.
 *
 * @param hotel the name hash of the account that has received the payment
 */
public record RefundedPayment(Reversals reversals, Reversal.Id id, Id128 hotel) {

    /** Bounds the walk through reversals of reversals. */
    private static final int SUMS_MAX = 64;

    private static final String REPORTED = "reported";
    private static final String REFUNDED = "refunded";

    /** The sum of its reversals, less the money that the guest has paid back by reversing those. */
    public long reversed() {
        List<Reversal.Id> transfers = new ArrayList<>(List.of(id));
        long total = 0;
        for (int i = 0; i < Math.min(transfers.size(), SUMS_MAX); i++) {
            Reversal sum = reversals.of(transfers.get(i));
            boolean isToGuest = !transfers.get(i).account().equals(hotel);
            total += isToGuest ? sum.amount() : -sum.amount();
            Id128 payer = isToGuest ? hotel : id.account();
            sum.newest()
                    .forEach(part ->
                            transfers.add(new Reversal.Id(payer, part.id().value())));
        }
        return total;
    }

    /** The reversed sum that the stay knows of. */
    public long reported() {
        return reversals.ofPart(key(REPORTED)).amount();
    }

    /** The stay's own refunds, whether they are made or owed. */
    public long refunded() {
        return reversals.ofPart(key(REFUNDED)).amount();
    }

    /** Changes the two sums for the refund {@code cause}. */
    public void add(CommandId cause, long reported, long refunded) {
        add(REPORTED, new Reversal.Part(cause, reported));
        add(REFUNDED, new Reversal.Part(cause, refunded));
    }

    private void add(String sum, Reversal.Part part) {
        if (part.amount() != 0) {
            reversals.givePart(key(sum), part, false);
        }
    }

    private Id128 key(String sum) {
        return Hashes.sha256Of128(
                new Sink(0).text(sum).u128(id.account()).u128(id.transfer()).toBytes());
    }
}
