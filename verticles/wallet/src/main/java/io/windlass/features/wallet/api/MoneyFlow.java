package io.windlass.features.wallet.api;

import io.windlass.features.wallet.api.LegsType.Wanted;
import io.windlass.features.wallet.ledger.WalletFields;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the legs that divide a group's amount, so that money which moves twice counts once. The dividing payer, those
 * who fund it, and the accounts that receive nothing are the paying side. A share leaves that side.
 *
 * @param legs those that move money
 */
record MoneyFlow(List<Wanted> legs, Function<Wanted, String> receiver) {
    /** The payers that may divide the amount: that of the rest, or else any. */
    List<String> dividers() {
        boolean hasRest = legs.stream().anyMatch(Wanted::isRest);
        return legs.stream()
                .filter(leg -> leg.isRest() || !hasRest)
                .map(MoneyFlow::payer)
                .distinct()
                .toList();
    }

    /** Matches the legs that are no shares: they fund {@code divider}, or pass on what they receive. */
    Predicate<Wanted> noShares(String divider) {
        Set<String> paying = reach(divider, receiver, MoneyFlow::payer);
        paying.removeAll(reach(divider, MoneyFlow::payer, receiver));
        paying.add(divider);
        legs.stream()
                .map(MoneyFlow::payer)
                .filter(one -> credits(one).findAny().isEmpty())
                .forEach(paying::add);
        return leg -> !payer(leg).equals(divider)
                && (paying.contains(receiver.apply(leg)) || !(paying.contains(payer(leg)) || isCoupon(leg)));
    }

    /** Whether a leg pays the receiver of the rest before its own payer has received anything. */
    private boolean isCoupon(Wanted leg) {
        return credits(receiver.apply(leg)).anyMatch(Wanted::isRest)
                && credits(payer(leg)).allMatch(credit -> credit.index() > leg.index());
    }

    private Stream<Wanted> credits(String account) {
        return legs.stream().filter(leg -> receiver.apply(leg).equals(account));
    }

    private Set<String> reach(String start, Function<Wanted, String> from, Function<Wanted, String> to) {
        Set<String> reached = new HashSet<>();
        List<String> next = List.of(start);
        while (reached.addAll(next)) {
            next = legs.stream()
                    .filter(leg -> reached.contains(from.apply(leg)))
                    .map(to)
                    .toList();
        }
        return reached;
    }

    private static String payer(Wanted leg) {
        return leg.text(WalletFields.FROM);
    }
}
