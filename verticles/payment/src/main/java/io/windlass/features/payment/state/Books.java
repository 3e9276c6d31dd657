package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.provider.TenantBooks;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tables that keep the money of each provider and mode apart. The highest {@code Psp} that a
 * tenant has used has the plain account names; {@code Sorting} moves the others out.
 */
public final class Books {
    static final List<RowType<?>> TABLES = List.of(
            TenantBooks.ROWS,
            PaymentStanding.ROWS,
            PayoutStanding.ROWS,
            RefundStanding.ROWS,
            ModeBalance.ROWS,
            ProviderTotal.ROWS);

    public final Records<Integer, TenantBooks> tenants;
    public final Records<ProviderTotal.Id, ProviderTotal> totals;
    public final SortedRecords<TenantBooks> tenantsByStage;

    public final Records<Payment.Id, PaymentStanding> payments;
    public final Records<Payout.Id, PayoutStanding> payouts;
    public final Records<Refund.Id, RefundStanding> refunds;
    public final Records<ModeBalance.Id, ModeBalance> balances;
    public final SortedRecords<ProviderTotal> totalsByTenant;
    public final Records<DelayedOrder.Id, DelayedOrder> delays;
    public final SortedRecords<DelayedOrder> delaysByTime;
    private final Payments state;

    Books(TableSource source, Payments state) {
        this.state = state;
        this.tenants = TenantBooks.ROWS.in(source);
        this.payments = PaymentStanding.ROWS.in(source);
        this.payouts = PayoutStanding.ROWS.in(source);
        this.refunds = RefundStanding.ROWS.in(source);
        this.balances = ModeBalance.ROWS.in(source);
        this.totals = ProviderTotal.ROWS.in(source);
        this.delays = DelayedOrder.ROWS.in(source);
        this.delaysByTime = delays.sortedBy(DelayedOrder::untilNanos);
        this.tenantsByStage = tenants.sortedBy(one -> one.cursor().stage().code());
        this.totalsByTenant = totals.sortedBy(one -> one.id().tenant());
    }

    /** Whether the tenant has {@code TenantBooks}. */
    public boolean isOpen(int tenant) {
        return tenants.contains(tenant);
    }

    /** Whether {@link #open} would change anything. */
    public boolean lacks(int tenant, Psp psp) {
        return tenants.find(tenant)
                .filter(books -> books.main().compareTo(psp) >= 0)
                .isEmpty();
    }

    /**
     * Opens the books, or hands their plain accounts to a higher provider. Format 3 events only.
     */
    public void open(int tenant, Psp psp) {
        if (lacks(tenant, psp)) {
            boolean isSorted = !psp.isStripe()
                    || (state.payments.count() == 0 && state.archive().isEmpty() && totals.count() == 0);
            tenants.put(new TenantBooks(
                    tenant,
                    psp,
                    isSorted ? TenantBooks.Cursor.LAST : TenantBooks.Cursor.FIRST,
                    tenants.find(tenant).filter(TenantBooks::hasOldSessions).isPresent()));
        }
    }

    /** The provider whose money has the plain account names. */
    public Psp main(int tenant) {
        return tenants.find(tenant).map(TenantBooks::main).orElse(Psp.SANDBOX);
    }

    /** Whether no money is on its way to other accounts. */
    public boolean isSorted(int tenant) {
        return tenants.find(tenant).map(TenantBooks::isSorted).orElse(true);
    }

    /** The accounts for new money of a provider. */
    public Accounts accounts(int tenant, Psp psp) {
        return new Accounts(
                tenant,
                psp,
                tenants.find(tenant).filter(books -> books.main() != psp).isPresent());
    }

    /** The mode that is assumed for rows of format 2 that were made at Stripe. */
    public Psp oldStripe(int tenant) {
        return main(tenant).isLive() ? Psp.STRIPE_LIVE : Psp.STRIPE_TEST;
    }

    public PaymentStanding standing(Payment payment) {
        return payments.find(payment.id())
                .orElseGet(() -> PaymentStanding.of(
                        payment.id(), new Accounts(payment.id().tenant(), psp(payment), false)));
    }

    /** The secret of a checkout names its provider. In format 2 only the id of its session does. */
    private Psp psp(Payment payment) {
        return Psp.ofSecret(payment.checkout().secret())
                .or(() -> state.sessions.find(payment.id()).map(this::psp))
                .orElse(Psp.SANDBOX);
    }

    private Psp psp(StripeSession session) {
        if (session.sessionId().startsWith("cs_live_")) {
            return Psp.STRIPE_LIVE;
        }
        return session.sessionId().startsWith("cs_test_")
                ? Psp.STRIPE_TEST
                : oldStripe(session.id().tenant());
    }

    /** Fixes the accounts of a payment that has just opened. Called by events only. */
    public void place(Payment payment) {
        int tenant = payment.id().tenant();
        if (!isOpen(tenant)) {
            return;
        }
        Accounts accounts = accounts(tenant, psp(payment));
        if (accounts.isApart() || Psp.ofSecret(payment.checkout().secret()).isEmpty()) {
            payments.put(PaymentStanding.of(payment.id(), accounts));
        }
        if (accounts.psp().isStripe()) {
            state.stripe.begin(new StripeFeed.Id(tenant, accounts.psp()), payment.createdAtNanos());
        }
    }

    public PayoutStanding standing(Payout.Id id) {
        return payouts.find(id).orElseGet(() -> {
            Psp psp = state.transfers.contains(id) ? oldStripe(id.tenant()) : main(id.tenant());
            return PayoutStanding.of(id, new Accounts(id.tenant(), psp, false), false);
        });
    }

    public RefundStanding standing(Refund refund) {
        return refunds.find(refund.id())
                .orElseGet(() -> RefundStanding.of(
                        refund.id(),
                        refund.orderId().isEmpty() ? RefundStanding.Origin.LATE_CHARGE : RefundStanding.Origin.REQUEST,
                        state.refunding.contains(refund.id())
                                ? RefundStanding.Status.PENDING
                                : RefundStanding.Status.SUCCEEDED));
    }

    public ModeBalance balance(Seller.Id seller, Psp psp) {
        ModeBalance.Id id = new ModeBalance.Id(seller, psp);
        return balances.find(id).orElse(new ModeBalance(id, 0, 0, 0, 0, 0, 0, 0));
    }

    /** The money of a seller at one provider. */
    public Seller.Sums at(Seller seller, Psp psp) {
        return state.accounts.at(seller, psp);
    }

    /** The payable money of a seller that no unassigned claim holds. */
    public long free(Seller seller, Psp psp) {
        return at(seller, psp).payable() - balance(seller.id(), psp).held();
    }

    /** Changes the sum of a seller's completed payouts. Called by events only. */
    public void countPaidOut(Accounts accounts, String sellerId, long amount) {
        Seller seller = state.seller(new Seller.Id(accounts.tenant(), sellerId));
        if (seller.psp().isPresent()) {
            balances.put(balance(seller.id(), accounts.psp()).plus(new Seller.Sums(0, 0, amount)));
        } else {
            state.older.add(accounts, sellerId, new Seller.Sums(0, 0, amount));
        }
    }

    /** The sum of a seller's open payouts. Committed rows only. */
    public long payingOut(Seller.Id seller, Psp psp) {
        return state.stuck
                .payoutsBySeller
                .named(seller.tenant(), seller.sellerId())
                .filter(payout -> standing(payout.id()).accounts().psp() == psp)
                .mapToLong(Payout::amount)
                .sum();
    }

    /** Moves money from the provider's account to {@code id}. Called by events only. */
    public void book(ProviderTotal.Id id, Denomination money, long amount, Purpose purpose, Moment moment) {
        if (amount == 0) {
            return;
        }
        ProviderTotal before = totals.find(id)
                .orElse(new ProviderTotal(id, accounts(id.tenant(), id.psp()).isApart(), money, 0));
        totals.put(new ProviderTotal(id, before.isApart(), money, before.balance() + amount));
        state.ledger
                .entry(before.accounts(), money, purpose, moment)
                .move(Ledger.PROVIDER + money.code(), id.account(), amount);
    }

    /** Moves a sum into the accounts of its provider, with the adjustments of clients. Called by events only. */
    public void setApart(ProviderTotal total, Moment moment) {
        ProviderTotal.Id id = total.id();
        Accounts to = accounts(id.tenant(), id.psp());
        state.ledger.move(Position.of(total), to, Purpose.of(Ledger.MOVED), moment);
        totals.put(new ProviderTotal(id, to.isApart(), total.money(), total.balance()));
        if (state.ledger.isAtomic() && to.isApart() && LedgerJournal.isOperators(id.account())) {
            state.ledger.vacate(id.account(), to, to.name(id.account()), total.money(), moment);
            noteHolder(id.tenant(), id.account(), total.money());
        }
    }

    /**
     * The name of an account of the operator for the money in {@code set}. Clients adjust the plain account, so all of
     * its balance is money of the lowest provider whose total is not apart. Called by events only.
     */
    String operatorsName(Accounts set, String account, Denomination money, Moment moment) {
        int tenant = set.tenant();
        Optional<ProviderTotal> holder = Stream.of(Psp.values())
                .flatMap(psp -> totals.find(new ProviderTotal.Id(tenant, psp, account)).stream())
                .filter(total -> !total.isApart())
                .findFirst();
        boolean isOfOther =
                holder.filter(total -> total.id().psp() != set.psp()).isPresent();
        if (set.psp() == main(tenant) && (isOfOther || isSorted(tenant))) {
            holder.filter(any -> isOfOther).ifPresent(total -> setApart(total, moment));
            noteHolder(tenant, account, money);
        }
        return (isOfOther ? accounts(tenant, set.psp()) : set).name(account);
    }

    /** Notes that a plain account of the operator has money of the main provider. Called by events only. */
    void noteHolder(int tenant, String account, Denomination money) {
        ProviderTotal.Id id = new ProviderTotal.Id(tenant, main(tenant), account);
        if (!totals.contains(id)) {
            totals.put(new ProviderTotal(id, false, money, 0));
        }
    }

    /**
     * The sums of a seller at one provider that have no account, in minor units.
     * @param olderPending with {@code olderPayable}, the money in the accounts that are apart, up to format 5
     * @param disputed the sum of open disputes, in either set of accounts
     * @param claimedSequence used by the released rules only
     * @param held the unassigned claims that the seller may have to bear
     * @param writtenOffAtNanos the time of its last write-off; 0 if it had none
     */
    public record ModeBalance(
            Id id,
            long olderPending,
            long olderPayable,
            long paidOut,
            long disputed,
            long claimedSequence,
            @Since(4) long held,
            @Since(5) long writtenOffAtNanos) {
        static final RecordTable<Id, ModeBalance> ROWS =
                RecordTable.of("seller-mode-balances", Id.class, ModeBalance.class);

        /** Names a balance. */
        public record Id(Seller.Id seller, Psp psp) {}

        public Seller.Sums sums() {
            return new Seller.Sums(olderPending, olderPayable, paidOut);
        }

        public ModeBalance plus(Seller.Sums more) {
            return new ModeBalance(
                    id,
                    olderPending + more.pending(),
                    olderPayable + more.payable(),
                    paidOut + more.paidOut(),
                    disputed,
                    claimedSequence,
                    held,
                    writtenOffAtNanos);
        }

        public ModeBalance plusClaims(long moreDisputed, long moreHeld) {
            return new ModeBalance(
                    id,
                    olderPending,
                    olderPayable,
                    paidOut,
                    disputed + moreDisputed,
                    claimedSequence,
                    held + moreHeld,
                    writtenOffAtNanos);
        }

        public ModeBalance writtenOffAt(long nanos) {
            return new ModeBalance(id, olderPending, olderPayable, paidOut, disputed, claimedSequence, held, nanos);
        }
    }
}
