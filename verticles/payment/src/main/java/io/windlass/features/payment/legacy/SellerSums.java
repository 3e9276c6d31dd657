package io.windlass.features.payment.legacy;

import io.windlass.features.payment.provider.Accounts;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.SellerAccounts;
import io.windlass.kernel.results.EventWithResults;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** The sums that sellers have kept beside the ledger up to format 5. */
public record SellerSums(Payments state) implements SellerAccounts.OlderSums {
    @Override
    public Seller.Sums at(Seller seller, Psp psp) {
        Seller.Sums apart = state.books.balance(seller.id(), psp).sums();
        return state.books.accounts(seller.id().tenant(), psp).isApart()
                ? apart
                : seller.older().plus(apart);
    }

    @Override
    public void count(Accounts accounts, String sellerId, long pending, long payable, Moment moment) {
        Seller.Id id = new Seller.Id(accounts.tenant(), sellerId);
        if (state.seller(id).psp().isPresent()) {
            return;
        }

        add(accounts, sellerId, new Seller.Sums(pending, payable, 0));
        Seller seller = state.seller(id);
        // Debts had no date up to format 4.
        if (seller.older().payable() < 0
                && seller.debtSinceNanos() == 0
                && state.rulebook().writes(EventWithResults.FORMAT)) {
            state.sellers.put(seller.with(seller.paused(), moment.timeNanos()));
        }
    }

    @Override
    public void add(Accounts accounts, String sellerId, Seller.Sums more) {
        Seller seller = state.seller(new Seller.Id(accounts.tenant(), sellerId));
        if (accounts.isApart()) {
            state.books.balances.put(
                    state.books.balance(seller.id(), accounts.psp()).plus(more));
        } else {
            Seller.Sums sums = seller.older().plus(more);
            state.sellers.put(seller.with(sums, Optional.empty())
                    .with(seller.paused(), sums.payable() < 0 ? seller.debtSinceNanos() : 0));
        }
    }

    @Override
    public Optional<String> shortfall(Payout payout) {
        Accounts accounts = state.books.standing(payout.id()).accounts();
        Seller seller = state.seller(payout);
        long posted = state.accounts.payable(seller, accounts.psp()).posted();
        return seller.psp().isPresent() || posted >= 0 || state.books.free(seller, accounts.psp()) < 0
                ? Optional.empty()
                : Optional.of("held while " + Ledger.PREFIX + accounts.name(Ledger.PAYABLE + payout.sellerId())
                        + " lacks " + seller.money().format(-posted) + ": see /v1/audit/payments");
    }
}
