package io.windlass.features.payment.reconciliation;

import io.windlass.features.payment.state.Mismatch;
import io.windlass.features.payment.state.Mismatch.Kind;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Reconciliation;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.SettlementItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares entries of the provider with the committed book. Used once, on the partition's loop. */
final class Comparison {
    /** The most mismatches with the provider that a reconciliation stores. */
    private static final int KEPT_MAX = 300;

    private final Payments committed;
    private final int tenant;
    private final Map<SettlementItem.Id, List<SettlementItem>> succeeded = new LinkedHashMap<>();
    private final Map<SettlementItem.Id, SettlementItem> failed = new HashMap<>();
    private final List<Mismatch> mismatches = new ArrayList<>();
    private int lines;
    private int unmatched;

    Comparison(Payments committed, int tenant) {
        this.committed = committed;
        this.tenant = tenant;
    }

    /** Adds an entry of the provider. A failed attempt beside a successful one is no duplicate. */
    void add(SettlementItem theirs, boolean isFailed) {
        lines++;
        List<SettlementItem> same = succeeded.computeIfAbsent(theirs.id(), id -> new ArrayList<>());
        if (isFailed) {
            failed.put(theirs.id(), theirs);
        } else {
            same.add(theirs);
        }
    }

    /**
     * Finds the mismatches.
     *
     * @param book our entries of the same span of time
     * @param isStripe the provider; our entries with the other one are not missing
     */
    void finish(List<SettlementItem> book, boolean isStripe) {
        succeeded.forEach(this::compare);
        for (SettlementItem ours : book) {
            if (!succeeded.containsKey(ours.id()) && isAtStripe(ours) == isStripe) {
                report(Kind.MISSING_THERE, ours, ours.words(), "", -ours.signed());
            }
        }
    }

    Reconciliation.Counts counts() {
        return new Reconciliation.Counts(lines, lines - unmatched, mismatches.size());
    }

    /** The mismatches to store, if the reconciliation has found {@code earlier} ones before. */
    List<Mismatch> kept(int earlier) {
        return mismatches.stream().limit(Math.max(0, KEPT_MAX - earlier)).toList();
    }

    private void compare(SettlementItem.Id id, List<SettlementItem> theirs) {
        int before = mismatches.size();
        Optional<SettlementItem> ours = committed.ours.find(id);
        if (theirs.isEmpty()) {
            ours.ifPresent(
                    one ->
                            report(
                                    Kind.STATUS,
                                    one,
                                    one.words(),
                                    failed.get(id).words() + Mismatch.FAILED,
                                    -one.signed()));
        } else {
            ours.ifPresentOrElse(
                    one -> compareAmounts(one, theirs.get(0)), () -> reportUnbooked(theirs.get(0)));
        }
        unmatched += mismatches.size() - before;
        if (theirs.size() > 1) {
            SettlementItem second = theirs.get(1);
            long surplus = theirs.stream().skip(1).mapToLong(SettlementItem::signed).sum();
            report(
                    Kind.DUPLICATE,
                    second,
                    "",
                    second.words() + ", " + theirs.size() + " lines",
                    surplus);
            unmatched += theirs.size() - 1;
        }
    }

    private void compareAmounts(SettlementItem ours, SettlementItem theirs) {
        if (ours.amount() != theirs.amount() || !ours.money().equals(theirs.money())) {
            report(
                    Kind.AMOUNT,
                    theirs,
                    ours.words(),
                    theirs.words(),
                    theirs.signed() - ours.signed());
        }
    }

    private void reportUnbooked(SettlementItem theirs) {
        Optional<String> status =
                committed
                        .payments
                        .find(new Payment.Id(tenant, theirs.reference()))
                        .filter(payment -> theirs.kind() == SettlementItem.Kind.CHARGE)
                        .map(payment -> payment.status().word());
        report(
                status.isPresent() ? Kind.STATUS : Kind.MISSING_HERE,
                theirs,
                status.orElse(""),
                theirs.words(),
                theirs.signed());
    }

    private boolean isAtStripe(SettlementItem ours) {
        return committed.sessions.contains(
                ours.kind() == SettlementItem.Kind.CHARGE
                        ? new Payment.Id(tenant, ours.reference())
                        : committed
                                .refunds
                                .find(new Refund.Id(tenant, ours.reference()))
                                .orElseThrow()
                                .payment());
    }

    private void report(
            Kind kind, SettlementItem entry, String ours, String theirs, long difference) {
        mismatches.add(
                Mismatch.found(kind, entry.reference(), ours, theirs, difference, entry.money()));
    }
}
