package io.windlass.features.wallet.api;

import io.windlass.features.wallet.api.LegsType.Wanted;
import io.windlass.features.wallet.ledger.WalletFields;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the shares among the legs that have no mark, so that money which moves twice counts once. The dividing payer,
 * those who fund it, and the accounts that receive nothing are the paying side. A share leaves that side.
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
                .sorted(Comparator.comparing(name -> hasMarks() ? name : ""))
                .toList();
    }

    /**
     * The parts that the legs play for one dividing payer.
     *
     * @param isNoShare matches the legs that fund that payer, or pass on what they receive
     * @param funding the legs that must bring in the whole amount; empty if the payer may add its own money
     */
    record LegRoles(Predicate<Wanted> isNoShare, List<Wanted> funding) {
        static final LegRoles ALL_SHARES = new LegRoles(leg -> false, List.of());
    }

    LegRoles roles(String divider) {
        Set<String> paying = reach(divider, receiver, MoneyFlow::payer);
        paying.removeAll(reach(divider, MoneyFlow::payer, receiver));
        paying.add(divider);
        legs.stream()
                .map(MoneyFlow::payer)
                .filter(one -> credits(one).findAny().isEmpty())
                .forEach(paying::add);
        Predicate<Wanted> passesOn = leg -> !payer(leg).equals(divider)
                && (paying.contains(receiver.apply(leg)) || !(paying.contains(payer(leg)) || isCoupon(leg)));
        Predicate<Wanted> isNoShare = leg -> !leg.share().orElseGet(() -> !passesOn.test(leg));
        List<Wanted> funding = legs.stream()
                .filter(leg -> !payer(leg).equals(divider))
                .filter(leg -> !isNoShare.test(leg)
                        || (paying.contains(payer(leg)) && receiver.apply(leg).equals(divider)))
                .toList();
        boolean isRestInDoubt = legs.stream().anyMatch(Wanted::isRest)
                && funding.stream()
                        .filter(isNoShare.negate())
                        .anyMatch(share -> !share.isMarked() && mayComeOnTop(share, paying));
        return new LegRoles(isNoShare, isRestInDoubt ? funding : List.of());
    }

    /**
     * The first leg that passes money on, but may as well be meant to lower the rest: it pays the receiver of the
     * rest, or leaves an account that adds money of its own and does not fund the payer of the rest.
     *
     * @param divided the legs with their amounts
     */
    Optional<Wanted> ambiguous(List<Wanted> divided) {
        Optional<Wanted> rest = legs.stream().filter(Wanted::isRest).findFirst();
        if (rest.isEmpty()) {
            return Optional.empty();
        }
        List<Wanted> moving =
                divided.stream().filter(leg -> Split.counts(leg.op())).toList();
        Map<String, BigDecimal> gains = new HashMap<>();
        for (Wanted leg : moving) {
            BigDecimal amount = new BigDecimal(leg.text(WalletFields.AMOUNT));
            gains.merge(payer(leg), amount.negate(), BigDecimal::add);
            gains.merge(receiver.apply(leg), amount, BigDecimal::add);
        }
        Set<String> funders = reach(payer(rest.get()), receiver, MoneyFlow::payer);
        return moving.stream()
                .filter(leg -> !leg.isMarked())
                .filter(roles(payer(rest.get())).isNoShare())
                .filter(leg -> receiver.apply(leg).equals(receiver.apply(rest.get()))
                        || (gains.get(payer(leg)).signum() < 0 && !funders.contains(receiver.apply(leg))))
                .findFirst();
    }

    private boolean hasMarks() {
        return legs.stream().anyMatch(Wanted::isMarked);
    }

    /** Whether a share may be a fee on top of the amount: its payer also funds the paying side. */
    private boolean mayComeOnTop(Wanted share, Set<String> paying) {
        return credits(receiver.apply(share)).noneMatch(Wanted::isRest)
                && paying.stream()
                        .flatMap(this::credits)
                        .anyMatch(leg -> payer(leg).equals(payer(share)));
    }

    /** Whether a leg pays the receiver of the rest before its payer receives anything. With marks, no order counts. */
    private boolean isCoupon(Wanted leg) {
        return !hasMarks()
                && credits(receiver.apply(leg)).anyMatch(Wanted::isRest)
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
