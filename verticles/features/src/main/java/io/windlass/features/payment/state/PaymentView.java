package io.windlass.features.payment.state;

import io.windlass.base.wire.Timestamps;
import io.windlass.kernel.effect.Retry;
import java.util.Optional;

/** Converts a payment to its answer. */
final class PaymentView {
    private PaymentView() {}

    static Payment.Shown of(Payment payment, String checkoutUrl, String position) {
        return new Payment.Shown(
                payment.id(),
                payment.status(),
                payment.money().format(payment.amount()),
                payment.money().code(),
                payment.buyer().buyer(),
                checkoutUrl,
                Timestamps.format(payment.checkout().expiresAtNanos()),
                payment.money().format(payment.refunded()),
                payment.orders().stream().map(order -> order(payment, order)).toList(),
                payment.attempts().stream().map(PaymentView::attempt).toList(),
                position);
    }

    private static Order.Shown order(Payment payment, Order order) {
        return new Order.Shown(
                order.orderId(),
                order.sellerId(),
                payment.money().format(order.amount()),
                order.status(payment.isPaid()),
                payment.money().format(order.refunded()));
    }

    private static Payment.ShownAttempt attempt(Payment.Attempt attempt) {
        return new Payment.ShownAttempt(
                Timestamps.format(attempt.timeNanos()),
                attempt.result(),
                attempt.retryAtNanos() == Retry.NEVER
                        ? Optional.empty()
                        : Optional.of(Timestamps.format(attempt.retryAtNanos())));
    }
}
