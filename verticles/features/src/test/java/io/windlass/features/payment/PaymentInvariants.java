package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.reconciliation.LedgerAudit;
import io.windlass.features.payment.sandbox.ProviderEvent;
import io.windlass.features.payment.state.Card;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.payment.state.SettlementItem;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.rule.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares the money at the providers, in the payments and in the wallet. */
final class PaymentInvariants {
    private final MoneyPartition node;
    private final StripeModel stripe;
    private final Payments state;
    private final Set<String> paidOrders = new HashSet<>();
    private final Map<String, Long> atSandbox = new HashMap<>();
    private long atProviders;

    PaymentInvariants(MoneyPartition node, StripeModel stripe) {
        this.node = node;
        this.stripe = stripe;
        this.state = node.payments.committed;
    }

    /** Holds at any moment, also while transfers are under way. */
    void checkLedger() {
        assertEquals(
                Answer.done(new LedgerAudit.Findings(0, List.of())),
                node.survey(new LedgerAudit(0)),
                "the ledger differs from the payments");
    }

    /** Holds once nothing is under way. */
    void checkAll() {
        for (Event<?> event : node.log()) {
            if (event instanceof ProviderEvent.CardUsed used
                    && used.cause().card() != Card.DECLINED) {
                Payment payment = used.cause().payment(state).orElseThrow();
                atSandbox.merge(payment.id().paymentId(), payment.amount(), Long::sum);
            }
        }
        state.sandbox.forEach(this::countRefund);
        state.payments.forEach(this::checkPayment);
        state.payouts.forEach(this::checkPayout);
        state.sellers.forEach(this::checkSeller);
        assertEquals(-atProviders, node.posted("provider:USD"), "the provider's account is wrong");
        checkLedger();
    }

    private void countRefund(SettlementItem entry) {
        if (entry.kind() == SettlementItem.Kind.REFUND) {
            Refund refund = state.refunds.find(new Refund.Id(0, entry.reference())).orElseThrow();
            atSandbox.merge(refund.paymentId(), -entry.amount(), Long::sum);
        }
    }

    private void checkPayment(Payment payment) {
        String id = payment.id().paymentId();
        assertFalse(payment.isOpen(), "a payment has no end");
        for (Order order : payment.orders()) {
            assertTrue(
                    !payment.isPaid() || paidOrders.add(order.orderId()), "an order is paid twice");
            assertTrue(order.left() >= 0, "more is refunded than was paid");
        }
        long kept = stripe.kept(id) + atSandbox.getOrDefault(id, 0L);
        assertEquals(
                payment.isPaid() ? payment.amount() - payment.refunded() : 0,
                kept,
                "the provider has another sum");
        atProviders += kept;
    }

    private void checkPayout(Payout payout) {
        assertNotEquals(Payout.Status.PROCESSING, payout.status(), "a payout has no end");
        boolean isTransferred = payout.status() == Payout.Status.PAID && state.sessions.count() > 0;
        assertEquals(
                isTransferred ? payout.amount() : 0,
                stripe.transferred(payout.id().payoutId()),
                "the provider has another sum");
    }

    private void checkSeller(Seller seller) {
        String id = seller.id().sellerId();
        assertEquals(node.posted("pending:" + id), seller.pending(), "pending");
        assertEquals(node.posted("payable:" + id), seller.payable(), "payable");
    }
}
