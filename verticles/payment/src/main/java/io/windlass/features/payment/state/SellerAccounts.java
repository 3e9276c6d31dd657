package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.features.wallet.orders.Receivers.Funds;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The money of sellers, which is the balance of their accounts in the ledger. Clients adjust a payable account, so all
 * of its balance is money of {@link Seller#psp} until it is aligned.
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

    /** The providers at which a seller has a debt, among {@code first} and the live ones. */
    public Stream<Psp> indebted(Seller seller, Psp first) {
        boolean hasLive = seller.psp().isPresent()
                && state.books.main(seller.id().tenant()).isLive();
        return (hasLive ? Stream.of(first, Psp.STRIPE_LIVE, Psp.OWN_LIVE) : Stream.of(first))
                .distinct()
                .filter(psp -> debt(seller, psp) > 0);
    }

    /** The account with a seller's payable money at a provider. */
    public Funds payable(Seller seller, Psp psp) {
        int tenant = seller.id().tenant();
        Psp main = state.books.main(tenant);
        Funds own = funds(seller, state.books.accounts(tenant, psp), Ledger.PAYABLE);
        Psp holder = seller.psp().orElse(main);
        if (holder == main || (psp != main && psp != holder)) {
            return own;
        }
        return psp == main
                ? Funds.NONE
                : funds(seller, state.books.accounts(tenant, main), Ledger.PAYABLE)
                        .plus(own.posted());
    }

    private Funds funds(Seller seller, Accounts accounts, String kind) {
        return state.ledger.journal.funds(
                accounts.tenant(),
                kind.equals(Ledger.PAYABLE)
                        ? payableName(seller, accounts)
                        : accounts.name(kind + seller.id().sellerId()));
    }

    /** The name of a payable account. Up to format 5, a client could take a name that is apart for another currency. */
    public String payableName(Seller seller, Accounts set) {
        String name = set.name(Ledger.PAYABLE + seller.id().sellerId());
        boolean isTaken = set.isApart()
                && seller.psp().isPresent()
                && !state.ledger.journal.isBookable(set.tenant(), name, seller.money(), 0);
        return isTaken ? name + ":" + seller.money().code() : name;
    }

    /** The name of a seller's payable account for the money in {@code accounts}. Called by events only. */
    String payableName(Accounts accounts, String sellerId, Moment moment) {
        Optional<Seller> found = state.sellers.find(new Seller.Id(accounts.tenant(), sellerId));
        Optional<Seller> seller = found.filter(
                one -> one.psp().filter(psp -> psp != accounts.psp()).isPresent() && accounts.psp() != Psp.NONE);
        seller.ifPresent(one -> align(one, moment));
        Accounts set = seller.isPresent() ? state.books.accounts(accounts.tenant(), accounts.psp()) : accounts;
        return found.map(one -> payableName(one, set)).orElse(set.name(Ledger.PAYABLE + sellerId));
    }

    /**
     * Voids the holds of a payable account that has to be aligned, or aligns it if it has none. One frame takes only so
     * many voids. Called by events only.
     */
    public void alignInSteps(Seller seller, Moment moment) {
        int tenant = seller.id().tenant();
        String account = Ledger.PAYABLE + seller.id().sellerId();
        Funds funds = state.ledger.journal.funds(tenant, account);
        if (funds.available() == funds.posted()) {
            align(seller, moment);
        } else if (!seller.psp().equals(Optional.of(state.books.main(tenant)))) {
            state.ledger.journal.vacate(tenant, account, seller.money());
        }
    }

    /** Moves a payable balance out of the plain account, if that now belongs to another provider. */
    private void align(Seller seller, Moment moment) {
        int tenant = seller.id().tenant();
        Psp main = state.books.main(tenant);
        Psp old = seller.psp().orElse(main);
        if (old != main) {

            state.sellers.put(seller.with(seller.older(), Optional.of(main)).with(seller.paused(), 0));
            Accounts to = state.books.accounts(tenant, old);
            state.ledger.vacate(
                    Ledger.PAYABLE + seller.id().sellerId(), to, payableName(seller, to), seller.money(), moment);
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
        claim(seller);
        Stream.of(Ledger.FEES, Ledger.DIFFERENCES)
                .forEach(kind ->
                        state.books.noteHolder(tenant, kind + seller.money().code(), seller.money()));
        for (int i = 0; i < providers.size(); i++) {
            adopt(state.seller(seller.id()), providers.get(i), sums.get(i), moment);
        }
    }

    /** Takes all existing accounts that may have money of a seller from the clients of the wallet. */
    private void claim(Seller seller) {
        int tenant = seller.id().tenant();
        LedgerJournal journal = state.ledger.journal;
        List<String> accounts = new ArrayList<>(Ledger.accounts(seller));
        accounts.add(Ledger.WRITTEN_OFF + seller.id().sellerId());
        Ledger.LATER.forEach(kind -> accounts.add(kind + seller.money().code()));
        accounts.stream()
                .flatMap(account -> Stream.concat(
                        Stream.of(account),
                        Stream.of(Psp.values()).map(psp -> new Accounts(tenant, psp, true).name(account))))
                .filter(account -> state.ledger.wasOpened(tenant, account)
                        || (Psp.ofAccount(account).isPresent()
                                && state.ledger
                                        .receivers
                                        .find(tenant, Ledger.PREFIX + account)
                                        .isPresent()))
                .forEach(account -> journal.claim(tenant, account, seller.money()));
        Ledger.accounts(seller).forEach(account -> journal.claim(tenant, account, seller.money()));
    }

    private void adopt(Seller seller, Psp psp, Seller.Sums kept, Moment moment) {
        Books.ModeBalance before = state.books.balance(seller.id(), psp);
        Seller.Sums old = before.sums();
        Books.ModeBalance after =
                before.plus(new Seller.Sums(-old.pending(), -old.payable(), kept.paidOut() - old.paidOut()));
        if (!after.equals(before)) {
            state.books.balances.put(after);
        }
        String id = seller.id().sellerId();
        Seller.Sums booked = at(seller, psp);
        long posted = payable(seller, psp).posted();
        state.ledger
                .entry(state.books.accounts(seller.id().tenant(), psp), seller.money(), difference(id), moment)
                .move(Ledger.PENDING + id, Ledger.PAYABLE + id, booked.pending() - kept.pending());
        long surplus = booked.pending() - kept.pending() + posted - kept.payable();
        setAside(
                seller,
                psp,
                differenceId(psp, id),
                surplus,
                "earlier transfers were not counted: assign it to the seller to count them",
                moment);
        setAside(
                seller,
                psp,
                holdsId(psp, id),
                booked.payable() - posted,
                "open holds were not counted: assign it to the seller to count them",
                moment);
    }

    private void setAside(Seller seller, Psp psp, String entryId, long amount, String reason, Moment moment) {
        if (amount == 0) {
            return;
        }
        int tenant = seller.id().tenant();
        String id = seller.id().sellerId();
        Denomination money = seller.money();
        state.books.book(
                new ProviderTotal.Id(tenant, psp, Ledger.PAYABLE + id), money, -amount, difference(id), moment);
        state.books.book(
                new ProviderTotal.Id(tenant, psp, Ledger.UNALLOCATED + money.code()),
                money,
                amount,
                difference(id),
                moment);
        state.entries.raise(
                new StripeFeed.Id(tenant, psp),
                entryId,
                new BalanceEntry.Amount(money, amount),
                ProviderEntry.Booking.UNALLOCATED,
                List.of(id),
                reason,
                moment);
    }

    private static Purpose difference(String sellerId) {
        return Purpose.of("difference", "seller_id", sellerId);
    }

    /** The id of the entry for the holds that a seller had at its conversion. */
    public static String holdsId(Psp psp, String sellerId) {
        return "holds-" + psp.word() + "-" + sellerId;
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
