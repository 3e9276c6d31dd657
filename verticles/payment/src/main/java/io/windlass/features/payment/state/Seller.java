package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.OptionalText;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.table.NameIndex;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A seller.
 *
 * @param fee the fee rate in hundredths of a percent
 * @param olderPending with the next two, its {@link Sums} up to format 5; all 0 once it has {@code psp}
 * @param unpaidSinceNanos the first run of its schedule whose money it still lacks; 0 if there is none
 * @param frozenFee the rate when format 5 began, for orders that lack their own; empty while it is {@code fee}
 * @param paused the delayed sums of its last schedule, which the next one takes over
 * @param debtSinceNanos the time since which {@code payable} is negative; 0 if it is not, or was in format 4
 * @param psp the provider whose money its plain payable account has; empty until its money is in the ledger alone
 * @param hasOlderTerms whether it keeps the terms of 0.4.0
 */
public record Seller(
        Id id,
        String name,
        Denomination money,
        int fee,
        long olderPending,
        long olderPayable,
        long olderPaidOut,
        @Since(4) Optional<PayoutSchedule> schedule,
        @Since(5) long unpaidSinceNanos,
        @Since(5) Optional<Integer> frozenFee,

        @Since(5) @Property(max = PayoutSchedule.DELAY_DAYS_MAX + 2)
        List<PayoutSchedule.Delayed> paused,

        @Since(5) long debtSinceNanos,
        @Since(6) Optional<Psp> psp,
        @Since(6) boolean hasOlderTerms) {
    public static final RecordTable<Id, Seller> ROWS = RecordTable.of("sellers", Id.class, Seller.class);

    /** Half of the 64-bit range; the other half is headroom for open payments. */
    private static final long MONEY_MAX = Long.MAX_VALUE / 2;

    /** The highest amount, so that fees and sums are exact. */
    public static final long AMOUNT_MAX = 100_000_000_000_000L;

    /** The name of the terms that {@link #hasOlderTerms} keeps. */
    public static final String OLDER_TERMS = "0.4.0";

    /**
     * The money of a seller at one provider, in minor units.
     *
     * @param pending paid by buyers, and not delivered or still delayed
     * @param payable delivered, less the fee and the payouts, with all adjustments
     * @param paidOut the sum of completed payouts, less their reversed parts
     */
    public record Sums(long pending, long payable, long paidOut) {
        public static final Sums NONE = new Sums(0, 0, 0);

        /** Whether another payment could bring it beyond 64 bits. */
        public boolean isFull() {
            return Math.max(pending, 0) > MONEY_MAX - Math.max(payable, 0);
        }

        public Sums plus(Sums more) {
            return new Sums(pending + more.pending, payable + more.payable, paidOut + more.paidOut);
        }
    }

    /** Names a seller. */
    public record Id(
            @Tenant int tenant,

            @Property(value = "The seller.", example = "s1", min = 1, max = 100, code = "invalid-id")
            String sellerId) {}

    /** A seller as clients see it. */
    public record Shown(
            Id id,

            @Property(value = "The name.", example = "Books")
            String name,

            @Property(value = "The currency of all orders.", example = "USD")
            String currency,

            @Property(value = "The fee in percent.", example = "2.5")
            String feePercent,

            @Property(value = "The connected account at Stripe.", example = "acct_1", omitted = true)
            Optional<String> stripeAccount,

            @Property("Whether new payments are refused.") boolean closed,

            @Since(4) @Property(value = "The schedule of its payouts.", omitted = true)
            Optional<PayoutSchedule.Timing> schedule,

            @Since(6) @Property(value = "The older terms, if it keeps them.", example = OLDER_TERMS, omitted = true)
            Optional<String> terms)
            implements RecordDocument {}

    /** Marks a seller that takes no new payments. */
    public record Closed(Id id) {
        public static final RecordTable<Id, Closed> ROWS = RecordTable.of("closed-sellers", Id.class, Closed.class);
    }

    static NameIndex<Seller> byName(Records<Id, Seller> sellers) {
        return sellers.namedBy(row -> row.id.tenant(), row -> row.id.sellerId());
    }

    static GroupIndex<Seller> byCurrency(Records<Id, Seller> sellers) {
        return new GroupIndex<>(sellers, one -> one.id.tenant(), one -> one.money.currency());
    }

    /** A seller as a GET answers with it. */
    public static Optional<Document> find(Payments state, Id id) {
        return state.sellers.find(id).map(one -> one.shown(state));
    }

    /** The balances of a seller. */
    public record Balance(
            Id id,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "Paid and not delivered, before fees.", example = "0.00")
            String pending,

            @Property(value = "Delivered, less fees.", example = "29.25")
            String payable,

            @Property(value = "Paid out.", example = "0.00") String paidOut,

            @Property(value = "Held for open disputes, before fees.", example = "0.00")
            String disputed,

            Psp.Shown psp,

            @Property("The money at other providers and in other modes.")
            List<OtherBalance> others,

            @Property(value = "The log position of this answer.", example = "1:17")
            String position,

            @Since(4) @Property(value = "Kept from payouts for unassigned claims.", example = "10.00")
            String held,

            @Since(4)
            @Property(
                    value = "The next run of its schedule.",
                    example = "2027-01-04T00:00:00.000000000Z",
                    omitted = true)
            Optional<Long> nextPayoutAtNanos,

            @Since(5) @Property(value = "In payouts that are not paid yet.", example = "0.00")
            String payingOut)
            implements RecordDocument {}

    /** The balances of a seller at a provider that is not the present one. */
    record OtherBalance(
            Psp.Shown psp,

            @Property(value = "The prefix of its ledger accounts.", example = "payments:sandbox:")
            String accounts,

            @Property(value = "Paid and not delivered, before fees.", example = "0.00")
            String pending,

            @Property(value = "Delivered, less fees.", example = "29.25")
            String payable,

            @Property(value = "Paid out.", example = "0.00") String paidOut) {}

    public Shown shown(Payments state) {
        return shown(StripeTransfer.destination(state, id), state.closedSellers.contains(id));
    }

    public Shown shown(String stripeAccount, boolean isClosed) {

        return new Shown(
                id,
                name,
                money.code(),
                BigDecimal.valueOf(fee, 2).stripTrailingZeros().toPlainString(),
                OptionalText.of(stripeAccount),
                isClosed,
                schedule.map(PayoutSchedule::timing),
                Optional.of(OLDER_TERMS).filter(any -> hasOlderTerms));
    }

    /** The balances at the provider {@code shown}, with those at the others beside them. */
    public Balance balance(Books books, Psp shown, String position) {
        List<OtherBalance> others = new ArrayList<>();
        for (Psp other : Psp.values()) {
            Sums there = books.at(this, other);
            if (other != shown && books.isOpen(id.tenant()) && !there.equals(Sums.NONE)) {
                others.add(new OtherBalance(
                        other.shown(),
                        Ledger.PREFIX + books.accounts(id.tenant(), other).name(""),
                        money.format(there.pending),
                        money.format(there.payable),
                        money.format(there.paidOut)));
            }
        }
        Sums here = books.at(this, shown);
        return new Balance(
                id,
                money.code(),
                money.format(here.pending),
                money.format(here.payable),
                money.format(here.paidOut),
                money.format(books.balance(id, shown).disputed()),
                shown.shown(),
                others,
                position,
                money.format(books.balance(id, shown).held()),
                schedule.map(PayoutSchedule::nextNanos),
                money.format(books.payingOut(id, shown)));
    }

    public Sums older() {
        return new Sums(olderPending, olderPayable, olderPaidOut);
    }

    public Seller with(Sums sums, Optional<Psp> plain) {
        return new Seller(
                id,
                name,
                money,
                fee,
                sums.pending,
                sums.payable,
                sums.paidOut,
                schedule,
                unpaidSinceNanos,
                frozenFee,
                paused,
                debtSinceNanos,
                plain,
                hasOlderTerms);
    }

    public Seller with(Optional<PayoutSchedule> other) {
        return with(other, unpaidSinceNanos);
    }

    public Seller with(Optional<PayoutSchedule> other, long sinceNanos) {
        return new Seller(
                id,
                name,
                money,
                fee,
                olderPending,
                olderPayable,
                olderPaidOut,
                other,
                sinceNanos,
                frozenFee,
                paused,
                debtSinceNanos,
                psp,
                hasOlderTerms);
    }

    public Seller withTerms(String newName, int newFee, Optional<Integer> frozen) {
        return new Seller(
                id,
                newName,
                money,
                newFee,
                olderPending,
                olderPayable,
                olderPaidOut,
                schedule,
                unpaidSinceNanos,
                frozen,
                paused,
                debtSinceNanos,
                psp,
                hasOlderTerms);
    }

    public Seller withOlderTerms(boolean keeps) {
        return new Seller(
                id,
                name,
                money,
                fee,
                olderPending,
                olderPayable,
                olderPaidOut,
                schedule,
                unpaidSinceNanos,
                frozenFee,
                paused,
                debtSinceNanos,
                psp,
                keeps);
    }

    public Seller with(List<PayoutSchedule.Delayed> delayed, long debtNanos) {
        return new Seller(
                id,
                name,
                money,
                fee,
                olderPending,
                olderPayable,
                olderPaidOut,
                schedule,
                unpaidSinceNanos,
                frozenFee,
                delayed,
                debtNanos,
                psp,
                hasOlderTerms);
    }

    /** A copy that is unpaid since {@code nanos}, unless it was already. */
    public Seller unpaidSince(long nanos) {
        return unpaidSinceNanos == 0 ? with(schedule, nanos) : this;
    }

    /** Reads a positive amount in the seller's currency. */
    public Read<Long> amount(String field, String text) {
        Read<Long> read = money.units(field, text);
        if (read instanceof Read.Good<Long> units && (units.value() == 0 || units.value() > AMOUNT_MAX)) {
            return Read.bad(
                    FieldType.INVALID_FIELD,
                    field,
                    field + " must be more than 0 and at most " + money.format(AMOUNT_MAX));
        }
        return read;
    }
}
