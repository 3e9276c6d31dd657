package io.windlass.features.payment.state;

import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;
import java.util.Optional;

/**
 * A balance transaction as Stripe lists it, with the ids that its source names. Missing ones are empty.
 *
 * @param reference our id of its payment or payout, or else Stripe's id of its transfer
 * @param party the order of a refund, or the seller of a transfer
 * @param destination the connected account of a transfer
 */
public record ListedEntry(
        BalanceEntry entry, long createdAtNanos, Owner owner, String reference, String party, String destination) {
    /** The tenant that books an entry. All tenants of an account derive it from the same metadata. */
    public enum Owner implements StoredCode {
        /** The tenant that reads it. */
        @Code(1)
        READER,
        /** Another tenant. */
        @Code(2)
        OTHER,
        /** No node has caused it, so it falls to the holder of the account. */
        @Code(3)
        HOLDER,
        /** Its session or its transfer has to be looked up. */
        @Code(4)
        UNKNOWN,
        /** Stripe does not have it: the books have raised it. Since format 6. */
        @Code(5)
        BOOKS
    }

    public boolean isTransfer() {
        return entry.kind() == BalanceEntry.Kind.TRANSFER;
    }

    public boolean isCharge() {
        return !intent().isEmpty() && report().isEmpty() && entry.gross().units() > 0;
    }

    public BalanceProof.NetChange net() {
        return new BalanceProof.NetChange(
                createdAtNanos,
                new BalanceEntry.Amount(entry.gross().money(), entry.gross().units() - entry.fee()));
    }

    /** Its payment intent; empty for none. */
    public String intent() {
        return entry.kind() == BalanceEntry.Kind.PAYMENT ? entry.source().subject() : "";
    }

    public Optional<ProviderReport> report() {
        return entry.source().reports().stream().findFirst();
    }
}
