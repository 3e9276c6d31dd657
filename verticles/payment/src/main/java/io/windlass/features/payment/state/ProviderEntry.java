package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;
import io.windlass.kernel.record.Tenant;
import java.util.List;

/** A balance transaction that a tenant has booked, and its place in the books. */
public record ProviderEntry(Id id, Psp psp, ListedEntry listed, Booking booking, Match match) {
    /** The pattern of a name that answers leave empty if there is none. */
    static final String NAME_OR_EMPTY = "^[^\\x00-\\x1f\\x7f]*$";

    static final RecordTable<Id, ProviderEntry> ROWS =
            RecordTable.of("provider-entries", Id.class, ProviderEntry.class);

    /** Names an entry. */
    public record Id(
            @Tenant int tenant,

            @Property(value = "The provider's id of the entry.", example = "txn_1")
            String entryId) {}

    /** The states of an entry. */
    public enum Status implements StoredCode {
        /** The books explain it. */
        @Code(1)
        MATCHED,
        /** It belongs to a payment that has no outcome yet. */
        @Code(2)
        PENDING,
        /** An operator has to say whose money it is. */
        @Code(3)
        OPEN,
        /** An operator has done so. */
        @Code(4)
        ASSIGNED;

        @Override
        public String word() {
            return name();
        }
    }

    /** The places of its money. */
    public enum Booking implements StoredCode {
        /** The ledger lacks it. */
        @Code(1)
        NONE,
        /** It is in the account for entries of its kind that belong to no payment. */
        @Code(2)
        UNALLOCATED,
        /** A payment or a payout has it. */
        @Code(3)
        ALLOCATED,
        /** It is in a seller's payable balance. */
        @Code(4)
        PAYABLE,
        /** It is of a charge that no node has caused. Since format 6. */
        @Code(5)
        INCOME
    }

    /** The subjects of an entry. Missing ones are empty. */
    public record Match(
            @Property("The status.") Status status,

            @Property(value = "Its payment or payout.", example = "p-1", pattern = NAME_OR_EMPTY)
            String reference,

            @Property(value = "The order that it was assigned to.", example = "o-1", pattern = NAME_OR_EMPTY)
            String orderId,

            @Property(value = "The sellers that it may concern, or was assigned to.", example = "s1")
            List<String> sellerIds,

            @Property(value = "Why it is open, or was assigned.", example = "no payout explains it", max = 500)
            String reason) {}

    /** An entry as clients see it. */
    public record Shown(
            Id id,
            @Property("The kind.") BalanceEntry.Kind kind,

            @Property(
                    value = "The provider's id of its charge, refund or other cause.",
                    example = "ch_1",
                    pattern = NAME_OR_EMPTY)
            String sourceId,

            @Property(value = "The change of the balance before the fee.", example = "-30.00")
            String amount,

            @Property(value = "The provider's fee.", example = "1.17")
            String fee,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "The time at the provider.", example = "2027-01-01T09:00:00.000000000Z")
            long createdAtNanos,

            Match match,

            @Property(
                    value = "The connected account of a transfer, or empty.",
                    example = "acct_1",
                    pattern = NAME_OR_EMPTY)
            String stripeAccount,

            Psp.Shown psp)
            implements RecordDocument {}

    public Shown shown() {
        Denomination money = gross().money();
        BalanceEntry entry = listed.entry();
        return new Shown(
                id,
                entry.kind(),
                entry.source().sourceId(),
                money.format(gross().units()),
                money.format(entry.fee()),
                money.code(),
                listed.createdAtNanos(),
                match,
                listed.destination(),
                psp.shown());
    }

    public BalanceEntry.Amount gross() {
        return listed.entry().gross();
    }

    public StripeFeed.Id feed() {
        return new StripeFeed.Id(id.tenant, psp);
    }

    public boolean isOfHolder() {
        return listed.owner() == ListedEntry.Owner.HOLDER;
    }

    public boolean isBooked() {
        return booking != Booking.NONE;
    }

    public boolean isOfNoPayment() {
        return booking == Booking.UNALLOCATED || booking == Booking.INCOME;
    }

    public boolean isOpen() {
        return match.status == Status.OPEN;
    }

    /** Whether it holds the payouts of the sellers that it names. Money that the books may owe them does not. */
    boolean holdsSellers() {
        return listed.owner() != ListedEntry.Owner.BOOKS || booking != Booking.UNALLOCATED || gross().units() < 0;
    }

    /** Whether news of its payment or payout may still explain it. */
    public boolean isUnsettled() {
        return isOpen() || match.status == Status.PENDING;
    }

    public ProviderEntry with(Booking next) {
        return new ProviderEntry(id, psp, listed, next, match);
    }

    public ProviderEntry with(Match next) {
        return new ProviderEntry(id, psp, listed, booking, next);
    }
}
