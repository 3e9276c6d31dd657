package io.windlass.features.payment.api;

import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.state.Ledger;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Since;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the balances of sellers that need an operator. */
final class SellerBalances {
    private SellerBalances() {}

    /** The money of a seller in one account, without its sign. */
    public record SellerDebt(
            Seller.Id id,

            @Property(value = "The amount.", example = "10.00")
            String amount,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(
                    value = "Its start, if a step of payments has recorded it.",
                    example = "2027-01-01T09:00:00.000000000Z")
            Optional<Long> dueSinceNanos,

            @Since(6) @Property(value = "The account.", example = "payments:payable:s1", omitted = true)
            Optional<String> accountId) {
        boolean isIn(Optional<String> cursor, Optional<String> last) {
            return cursor.filter(one -> one.compareTo(id.sellerId()) >= 0).isEmpty()
                    && last.filter(one -> one.compareTo(id.sellerId()) < 0).isEmpty();
        }
    }

    /** The negative payable balances after {@code cursor}, by seller. */
    static List<SellerDebt> debts(Payments committed, int tenant, Optional<String> cursor) {
        Psp main = committed.books.main(tenant);
        return committed
                .stuck
                .debtors
                .of(one -> one == tenant)
                .flatMap(seller -> committed
                        .accounts
                        .indebted(seller, seller.psp().orElse(main))
                        .map(psp -> of(
                                committed,
                                seller,
                                psp,
                                committed.accounts.debt(seller, psp),
                                Optional.of(seller.debtSinceNanos())
                                        .filter(nanos -> nanos != 0
                                                && psp == seller.psp().orElse(main)))))
                .filter(one -> one.isIn(cursor, Optional.empty()))
                .sorted(Comparator.comparing(one -> one.id.sellerId()))
                .toList();
    }

    /** The first payable balances after {@code cursor} at a live account that the tenant has left. */
    static List<SellerDebt> stranded(Payments committed, int tenant, Optional<String> cursor, int count) {
        return Stream.of(Psp.STRIPE_LIVE, Psp.OWN_LIVE)
                .filter(psp -> psp != committed.shownPsp(tenant)
                        && committed.stripe.feeds.contains(new StripeFeed.Id(tenant, psp)))
                .flatMap(psp -> committed
                        .sellersByName
                        .after(tenant, Optional.empty(), cursor)
                        .filter(seller -> committed.books.at(seller, psp).payable() > 0)
                        .limit(count)
                        .map(seller -> of(
                                committed,
                                seller,
                                psp,
                                committed.books.at(seller, psp).payable(),
                                Optional.empty())))
                .toList();
    }

    private static SellerDebt of(Payments committed, Seller seller, Psp psp, long amount, Optional<Long> sinceNanos) {
        Seller.Id id = seller.id();
        return new SellerDebt(
                id,
                seller.money().format(amount),
                seller.money().code(),
                sinceNanos,
                Optional.of(Ledger.PREFIX
                        + committed.accounts.payableName(seller, committed.books.accounts(id.tenant(), psp))));
    }
}
