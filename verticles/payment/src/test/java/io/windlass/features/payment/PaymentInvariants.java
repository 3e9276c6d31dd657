package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.reconciliation.LedgerAudit;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.payment.state.Debts;
import io.windlass.features.payment.state.Dispute;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.PaymentStanding;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.RecentSums;
import io.windlass.kernel.record.archive.GroupIndex;
import io.windlass.kernel.results.EventWithResults;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the money at the providers, in the payments and in the wallet. */
final class PaymentInvariants {
    private final MoneyPartition node;
    private final StripeModel stripe;
    private final Payments state;
    private final Set<String> paidOrders = new HashSet<>();
    private final Map<String, Long> atSandbox = new HashMap<>();
    private final Map<String, Long> owed = new HashMap<>();
    private final Map<Psp, Long> unallocated = new EnumMap<>(Psp.class);

    PaymentInvariants(MoneyPartition node, StripeModel stripe) {
        this.node = node;
        this.stripe = stripe;
        this.state = node.payments.committed;
    }

    /** Holds at any moment, also while transfers are under way. */
    void checkLedger() {
        assertEquals(
                Answer.done(new LedgerAudit.Findings(0, List.of())),
                node.survey(new LedgerAudit(0, 0)),
                "the ledger differs from the payments");
    }

    /** Holds once nothing is under way. */
    void checkAll() {
        List.of(paidOrders, atSandbox.keySet(), owed.keySet(), unallocated.keySet())
                .forEach(Set::clear);
        all(state.sandboxByTime, 0).forEach(this::countEntry);
        for (Payment.Status status : Payment.Status.values()) {
            all(state.paymentsByStatus, Payments.statusGroup(0, status)).forEach(this::checkPayment);
        }
        checkVolumes();
        all(state.payoutsByTenant, 0).forEach(this::checkPayout);
        state.sellers.forEach(this::checkSeller);
        long atSandboxAll =
                atSandbox.values().stream().mapToLong(Long::longValue).sum();
        assertEquals(
                -atSandboxAll,
                posted(Psp.SANDBOX, "provider:USD")
                        + posted(Psp.SANDBOX, "costs:USD")
                        + posted(Psp.SANDBOX, "settled:USD"),
                "the sandbox's account is wrong");
        unallocated.forEach((one, sum) ->
                assertEquals(sum, posted(one, "unallocated:USD") + posted(one, "owed:USD"), "unallocated"));
        Psp psp = Psp.STRIPE_TEST;
        assertEquals(
                stripe.total("", "fee") - stripe.total("", "amount"),
                posted(psp, "provider:USD"),
                "the provider's account is wrong");
        assertEquals(stripe.total("fee", "amount") - stripe.total("", "fee"), posted(psp, "costs:USD"), "costs");
        assertEquals(stripe.total("payout", "amount"), posted(psp, "settled:USD"), "settled");
        assertEquals(stripe.total("transfer", "amount"), posted(psp, "transferred:USD"), "transferred");
        stripe.disputes().stream()
                .filter(id -> !hasFailedUnseen(stripe.intent(id)))
                .forEach(id -> assertEquals(
                        stripe.status(id).toUpperCase(Locale.ROOT),
                        state.disputes
                                .find(new Dispute.Id(0, id))
                                .orElseThrow()
                                .status()
                                .word(),
                        "a dispute"));
        checkLedger();
    }

    /** The kept sums have the succeeded payments of the last two calendar days. */
    private void checkVolumes() {
        long day = 86_400_000_000_000L;
        long newest = Stream.of(Payment.Status.values())
                .flatMap(status -> all(state.paymentsByStatus, Payments.statusGroup(0, status)).stream())
                .mapToLong(Payment::createdAtNanos)
                .max()
                .orElse(0);
        long from = newest - newest % day - day;
        List<Payment> paid = all(state.paymentsByStatus, Payments.statusGroup(0, Payment.Status.SUCCEEDED)).stream()
                .filter(one -> one.createdAtNanos() >= from && one.createdAtNanos() > state.volumes.since())
                .toList();
        List<RecentSums.Quarter> kept = state.volumes.from(0, from);
        assertEquals(
                paid.size(), kept.stream().mapToLong(RecentSums.Quarter::count).sum(), "the counted payments");
        assertEquals(
                paid.stream().mapToLong(Payment::amount).sum(),
                kept.stream().mapToLong(one -> one.sum().longValueExact()).sum(),
                "the sum of the payments");
    }

    private static <R> List<R> all(GroupIndex<R> index, long group) {
        return index.between(group, 0, Long.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** Whether the failure of a charge was the first that the node heard of its outcome. */
    private boolean hasFailedUnseen(String intent) {
        return state.stripe
                .payment(new StripeFeed.Id(0, Psp.STRIPE_TEST), intent)
                .filter(this::hasFailedUnseen)
                .isPresent();
    }

    /** The entries of such a payment are in the unallocated account, and not in its own row. */
    private boolean hasFailedUnseen(Payment payment) {
        PaymentStanding standing = state.books.standing(payment);
        return standing.psp().isStripe()
                && !payment.isBooked()
                && standing.failure().isFailed();
    }

    /** Holds when a transfer is released: it knows the disputes that Stripe had when it began. */
    void checkRelease(Payout.Id id, List<String> disputes) {
        Seller seller = state.seller(state.payouts.find(id).orElseThrow());
        assertTrue(
                node.payments.read(
                        () -> disputes.stream().allMatch(one -> state.disputes.contains(new Dispute.Id(0, one)))),
                "a payout has missed a dispute");
        boolean isClaimed = state.books.balance(seller.id(), Psp.STRIPE_TEST).claimedSequence()
                > state.payouts.find(id).orElseThrow().sequence();
        boolean isReleasedRule = node.isUpgrading || node.format < EventWithResults.FORMAT;
        assertTrue(
                (isReleasedRule && !isClaimed)
                        || state.books.at(seller, Psp.STRIPE_TEST).payable() >= 0,
                "a seller gets money that is gone");
    }

    /** The disputes that Stripe has of the payments that our books show as paid. */
    List<String> disputesOfPaid() {
        return stripe.disputes().stream()
                .filter(id -> isBooked(stripe.intent(id)))
                .toList();
    }

    private boolean isBooked(String intent) {
        return state.stripe
                .payment(new StripeFeed.Id(0, Psp.STRIPE_TEST), intent)
                .filter(Payment::isPaid)
                .isPresent();
    }

    private long posted(Psp psp, String account) {
        return psp.isStripe() && !state.books.main(0).isStripe()
                ? 0
                : node.posted(state.books.accounts(0, psp).name(account));
    }

    private void countEntry(SettlementItem entry) {
        String name = entry.reference();
        String payment = state.refunds
                .find(new Refund.Id(0, name))
                .map(Refund::paymentId)
                .orElse(name.substring(name.indexOf(' ') + 1));
        atSandbox.merge(payment, entry.signed(), Long::sum);
    }

    private void checkPayment(Payment payment) {
        String id = payment.id().paymentId();
        assertFalse(payment.isOpen(), "a payment has no end");
        for (Order order : payment.orders()) {
            assertTrue(!payment.isPaid() || paidOrders.add(order.orderId()), "an order is paid twice");
            assertTrue(order.left() >= 0, "more is refunded than was paid");
            long share = payment.isBooked() ? order.left() - order.fee() : 0;
            owed.merge(state.books.standing(payment).psp() + order.sellerId(), share, Long::sum);
        }
        long kept = stripe.kept(id) + atSandbox.getOrDefault(id, 0L);
        long ofOrders = payment.isBooked() ? payment.amount() - payment.refunded() : 0;
        if (!hasFailedUnseen(payment)) {
            assertEquals(ofOrders + state.books.standing(payment).surplus(), kept, "the provider has another sum");
        }
        unallocated.merge(state.books.standing(payment).psp(), kept - ofOrders, Long::sum);
        Debts debts = state.books.standing(payment).debts();
        assertEquals(
                payment.isPaid() ? Math.max(0, kept - debts.owed()) : 0,
                ofOrders - debts.unassigned(),
                "sellers have money that is gone");
    }

    private void checkPayout(Payout payout) {
        assertNotEquals(Payout.Status.PROCESSING, payout.status(), "a payout has no end");
        boolean isTransferred = payout.status() == Payout.Status.PAID
                && state.books.standing(payout.id()).accounts().psp().isStripe();
        owed.merge(
                state.books.standing(payout.id()).accounts().psp() + payout.sellerId(),
                payout.status() == Payout.Status.PAID ? -payout.amount() : 0,
                Long::sum);
        assertEquals(
                isTransferred ? payout.amount() : 0,
                stripe.transferred(payout.id().payoutId()),
                "the provider has another sum");
    }

    private void checkSeller(Seller seller) {
        String id = seller.id().sellerId();
        for (Psp psp : List.of(Psp.SANDBOX, state.books.main(0))) {
            Seller.Sums there = state.books.at(seller, psp);
            assertEquals(posted(psp, "pending:" + id), there.pending(), "pending");
            assertEquals(posted(psp, "payable:" + id), there.payable(), "payable");
            assertEquals(
                    owed.getOrDefault(psp + id, 0L),
                    there.pending() + there.payable(),
                    "test money has met other money");
        }
    }
}
