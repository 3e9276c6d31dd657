package io.windlass.features.payment.state;

import io.windlass.features.wallet.orders.Labels;
import java.util.stream.Collectors;

/**
 * The description and the metadata of a ledger transfer.
 *
 * @param description the step, such as {@code refund}
 * @param labels the ids of the payment, the order and whatever else it is about
 */
public record Purpose(String description, Labels labels) {
    static final Purpose NONE = new Purpose("", Labels.NONE);

    /** A step with names and values in turn. */
    public static Purpose of(String description, String... labels) {
        return new Purpose(description, Labels.of(labels));
    }

    /** A step of a payment. */
    public static Purpose of(String description, Payment payment) {
        return of(description, "payment_id", payment.id().paymentId());
    }

    public Purpose with(String name, String value) {
        return new Purpose(description, labels.with(name, value));
    }

    public Purpose with(Order order) {
        return with("order_id", order.orderId());
    }

    /** The step and its ids in one line, such as {@code charge: order_id o-1, payment_id p-1}. */
    String line() {
        return labels.texts().isEmpty()
                ? description
                : labels.texts().entrySet().stream()
                        .map(label -> label.getKey() + " " + label.getValue())
                        .collect(Collectors.joining(", ", description + ": ", ""));
    }
}
