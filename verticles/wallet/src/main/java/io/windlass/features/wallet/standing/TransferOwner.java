package io.windlass.features.wallet.standing;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.util.Optional;

/**
 * The system that has ordered a transfer, and keeps books of it. A reversal inherits the owner of its original.
 *
 * @param resource the route that changes those books, for messages
 * @param listener hears of each reversal
 * @param payment present if the transfer is a payment that can go back, or moves a part of such a payment
 * @param isReversible whether a client may reverse a part of it without {@code force}
 */
public record TransferOwner(String resource, Listener listener, Optional<Payment> payment, boolean isReversible) {
    /** The format that stores owners. */
    public static final int FORMAT = 6;

    /**
     * A feature that takes a {@code ReversalNotice}.
     *
     * @param system the upper byte of its messages
     * @param key an id that routes to it
     * @param partition the partition of that id; only a reversal has one
     */
    public record Listener(int system, String key, int partition) {}

    /**
     * A payment whose refunds and reversals add up to its amount at most.
     *
     * @param id unique in its tenant
     * @param sign 1 if the transfer brings money back to the payer, -1 if it undoes that, 0 for the payment itself
     */
    public record Payment(String id, long amount, int sign) {}

    /** The owner of a reversal of the transfer. Only a reversible one changes the sum that has gone back. */
    public TransferOwner ofReversal(int partition) {
        return new TransferOwner(
                resource,
                new Listener(listener.system, listener.key, partition),
                payment.filter(any -> isReversible).map(one -> new Payment(one.id, one.amount, one.sign > 0 ? -1 : 1)),
                isReversible);
    }

    public int sign() {
        return payment.map(Payment::sign).orElse(0);
    }

    public void write(Sink sink) {
        sink.text(resource).u8(listener.system).text(listener.key).varint(listener.partition);
        sink.u8(isReversible ? 1 : 0).u8(payment.isPresent() ? 1 : 0);
        payment.ifPresent(one -> sink.text(one.id).u64(one.amount).zigzag(one.sign));
    }

    public static TransferOwner read(Source source) {
        String resource = source.text();
        Listener listener = new Listener(source.u8(), source.text(), (int) source.varint());
        boolean isReversible = source.u8() == 1;
        Optional<Payment> payment = source.u8() == 0
                ? Optional.empty()
                : Optional.of(new Payment(source.text(), source.u64(), (int) source.zigzag()));
        return new TransferOwner(resource, listener, payment, isReversible);
    }
}
