package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.standing.TransferOwner;
import java.util.Optional;

/**
 * The mark that an orderer gives its transfer.
 *
 * @param resource the route that refunds or corrects it, which a refused reversal names
 * @param system the upper byte of the messages of the feature that gets a {@link ReversalNotice}
 * @param key an id that routes to that feature
 */
public record Ownership(String resource, int system, String key, Optional<TransferOwner.Payment> payment) {
    /** The mark of a transfer that only {@code force} reverses. */
    public static Ownership of(String resource, int system, String key) {
        return new Ownership(resource, system, key, Optional.empty());
    }

    /** The same for a payment, of which clients may reverse a part. */
    public Ownership ofPayment(String id, long amount) {
        return new Ownership(resource, system, key, Optional.of(new TransferOwner.Payment(id, amount, 0)));
    }

    /** The same for a refund, which the wallet refuses if reversals have left too little of its payment. */
    public Ownership ofRefund(String paymentId, long paid) {
        return new Ownership(resource, system, key, Optional.of(new TransferOwner.Payment(paymentId, paid, 1)));
    }

    TransferOwner stored() {
        return new TransferOwner(
                resource,
                new TransferOwner.Listener(system, key, 0),
                payment,
                payment.filter(one -> one.sign() == 0).isPresent());
    }
}
