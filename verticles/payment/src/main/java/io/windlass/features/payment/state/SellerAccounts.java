package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.Receivers.Funds;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The money of sellers, which is the balance of their accounts in the ledger. Clients adjust a payable account, so it
 * moves as a whole when the plain accounts change hands: it has the money of {@link Seller#psp} until then.
 */
public final class SellerAccounts {
    private static final int BATCH = 32;
    private static final long NO_PSP = -1;

    private final Payments state;
    private final GroupIndex<Seller> byPsp;

    /**
     * The sellers that keep their own sums, as they did up to format 5. Each is converted when the format has risen.
     */
    public interface OlderSums {
        Seller.Sums at(Seller seller, Psp psp);

        /** Follows a posting, unless its seller is converted. Called by events only. */
        void count(Accounts accounts, String sellerId, long pending, long payable, Moment moment);

        /** Changes the sums of a seller that is not converted. Called by events only. */
        void add(Accounts accounts, String sellerId, Seller.Sums more);

        /** The reason why a payout waits for money that its seller's account lacks. */
        Optional<String> shortfall(Payout payout);
    }

    SellerAccounts(Payments state) {
        this.state = state;
        this.byPsp = new GroupIndex<>(
                state.sellers,
                one -> one.id().tenant(),
                one -> one.psp().map(psp -> (long) psp.code()).orElse(NO_PSP));
    }

    Seller.Sums at(Seller seller, Psp psp) {
        return seller.psp().isEmpty()
                ? state.older.at(seller, psp)
                : new Seller.Sums(
                        funds(seller, state.books.accounts(seller.id().tenant(), psp), Ledger.PENDING)
                                .posted(),
                        payable(seller, psp).available(),
                        state.books.balance(seller.id(), psp).sums().paidOut());
    }

    /** The money that a seller owes; negative if it owes none. A hold is no debt, since it may end unpaid. */
    public long debt(Seller seller, Psp psp) {
        return seller.psp().isEmpty()
                ? -state.older.at(seller, psp).payable()
                : -payable(seller, psp).posted();
    }

    /** The account with a seller's payable money at a provider. */
    public Funds payable(Seller seller, Psp psp) {
        int tenant = seller.id().tenant();
        Psp main = state.books.main(tenant);
        Psp plain = seller.psp().orElse(main);
        if (plain != main && psp == main) {
            return Funds.NONE;
        }
        return funds(
                seller,
                psp == plain ? new Accounts(tenant, psp, false) : state.books.accounts(tenant, psp),
                Ledger.PAYABLE);
    }

    private Funds funds(Seller seller, Accounts accounts, String kind) {
        return state.ledger.journal.funds(
                accounts.tenant(), accounts.name(kind + seller.id().sellerId()));
    }

    /** The name of a seller's payable account for the money in {@code accounts}. Called by events only. */
    String payableName(Accounts accounts, String sellerId, Moment moment) {
        Optional<Seller> seller = state.sellers
                .find(new Seller.Id(accounts.tenant(), sellerId))
                .filter(one -> one.psp().isPresent() && accounts.psp() != Psp.NONE);
        seller.ifPresent(one -> align(one, moment));
        return (seller.isPresent() ? state.books.accounts(accounts.tenant(), accounts.psp()) : accounts)
                .name(Ledger.PAYABLE + sellerId);
    }

    /**
     * Moves a payable balance out of the plain account, if that now belongs to another provider. Called by events only.
     */
    public void align(Seller seller, Moment moment) {
        int tenant = seller.id().tenant();
        Psp main = state.books.main(tenant);
        Psp old = seller.psp().orElse(main);
        if (old != main) {
            long balance = payable(seller, old).posted();
            String account = Ledger.PAYABLE + seller.id().sellerId();
            state.sellers.put(seller.with(seller.older(), Optional.of(main)).with(seller.paused(), 0));
            state.ledger
                    .entry(new Accounts(tenant, Psp.NONE, false), seller.money(), Purpose.of(Ledger.MOVED), moment)
                    .move(account, state.books.accounts(tenant, old).name(account), balance);
        }
    }

    /**
     * Makes the ledger the only record of a seller's money, which stays as it is. The money that its accounts have
     * beyond it becomes an open entry. Called by events of format 6 only.
     */
    public void adopt(Seller seller, Moment moment) {
        int tenant = seller.id().tenant();
        Psp main = state.books.main(tenant);
        List<Psp> providers = Stream.of(Psp.values())
                .filter(psp -> psp == main || (state.books.isOpen(tenant) && psp != Psp.NONE))
                .toList();
        List<Seller.Sums> sums =
                providers.stream().map(psp -> state.older.at(seller, psp)).toList();
        state.sellers.put(seller.with(Seller.Sums.NONE, Optional.of(main)));
        state.ledger.claim(seller);
        for (int i = 0; i < providers.size(); i++) {
            adopt(state.seller(seller.id()), providers.get(i), sums.get(i), moment);
        }
    }

    private void adopt(Seller seller, Psp psp, Seller.Sums kept, Moment moment) {
        Books.ModeBalance before = state.books.balance(seller.id(), psp);
        Seller.Sums old = before.sums();
        Books.ModeBalance after =
                before.plus(new Seller.Sums(-old.pending(), -old.payable(), kept.paidOut() - old.paidOut()));
        if (!after.equals(before)) {
            state.books.balances.put(after);
        }

        int tenant = seller.id().tenant();
        String id = seller.id().sellerId();
        Denomination money = seller.money();
        Seller.Sums booked = at(seller, psp);
        long surplus = booked.pending() - kept.pending() + booked.payable() - kept.payable();
        long held = payable(seller, psp).posted() - booked.payable();
        Purpose purpose = Purpose.of("difference", "seller_id", id);
        state.ledger
                .entry(state.books.accounts(tenant, psp), money, purpose, moment)
                .move(Ledger.PENDING + id, Ledger.PAYABLE + id, booked.pending() - kept.pending());
        if (surplus != 0) {
            state.books.book(new ProviderTotal.Id(tenant, psp, Ledger.PAYABLE + id), money, -surplus, purpose, moment);
            state.books.book(
                    new ProviderTotal.Id(tenant, psp, Ledger.UNALLOCATED + money.code()),
                    money,
                    surplus,
                    purpose,
                    moment);
            state.entries.raise(
                    new StripeFeed.Id(tenant, psp),
                    differenceId(psp, id),
                    new BalanceEntry.Amount(money, surplus),
                    ProviderEntry.Booking.UNALLOCATED,
                    List.of(id),
                    held == 0
                            ? "earlier transfers were not counted: assign it to the seller to count them"
                            : "holds of " + money.format(held)
                                    + " were not counted: assign it to the seller, or their end pays the seller twice",
                    moment);
        }
    }

    static String differenceId(Psp psp, String sellerId) {
        return "difference-" + psp.word() + "-" + sellerId;
    }

    /** Whether the accounts of a seller can take its postings. */
    public boolean isBookable(Seller seller) {
        return Stream.of(Ledger.PENDING, Ledger.PAYABLE)
                .allMatch(kind -> state.ledger.journal.isBookable(
                        seller.id().tenant(), kind + seller.id().sellerId(), seller.money(), 0));
    }

    /** Some sellers of each tenant that have to be adopted or aligned. Committed rows only. */
    public Stream<List<Seller>> unaligned() {
        return byPsp.distinct().stream()
                .filter(one ->
                        !one.psp().equals(Optional.of(state.books.main(one.id().tenant()))))
                .map(one -> byPsp.between(one.id().tenant(), byPsp.orderOf(one), byPsp.orderOf(one), BATCH));
    }
}
