package io.windlass.features.payment.state;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.settlement.SettlementItem;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.StoredCode.Code;
import io.windlass.kernel.record.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A payment of one or several orders.
 *
 * @param checkout where the buyer pays
 * @param retry the schedule of the next look-up at the provider
 * @param hasRates whether its orders have the fee rates of their sale; see {@link Seller#frozenFee}
 */
public record Payment(
        Id id,
        Buyer buyer,
        Denomination money,
        Status status,
        Checkout checkout,
        @Property(max = ORDERS_MAX) List<Order> orders,
        @Property(max = ATTEMPTS_MAX) List<Attempt> attempts,
        Retry retry,
        @Since(4) boolean hasRates) {
    /** The highest number of orders of a payment. */
    public static final int ORDERS_MAX = 50;

    /** The number of attempts that are kept, the newest ones. */
    static final int ATTEMPTS_MAX = 20;

    public static final RecordTable<Id, Payment> ROWS = RecordTable.of("payments", Id.class, Payment.class);

    /** Names a payment. */
    public record Id(
            @Tenant int tenant,

            @Property(value = "The payment.", example = "p-1", code = "invalid-id")
            String paymentId) {}

    /** The person who pays. */
    public record Buyer(
            @Property(value = "The buyer.", example = "u1") String buyer,

            @Property(
                    value = "The URL that the buyer returns to.",
                    example = "https://shop.example/thanks",
                    max = PaymentSettings.URL_CHARS_MAX,
                    pattern = PaymentSettings.RETURN_PATTERN)
            String returnUrl) {}

    /**
     * The page where a payment is made.
     *
     * @param token the secret part of the page's URL
     * @param secret the key that signs the sandbox's webhooks; see {@code Psp.ofSecret}
     * @param isCharged whether the provider has taken the money
     * @param chargedAtNanos the time of the charge
     */
    public record Checkout(
            String token,
            String secret,
            long createdAtNanos,
            long expiresAtNanos,
            boolean isCharged,
            long chargedAtNanos) {
        public Checkout charged(long nanos) {
            return new Checkout(token, secret, createdAtNanos, expiresAtNanos, true, nanos);
        }
    }

    /** One result in the history of a payment. */
    public record Attempt(
            @Property(value = "The time.", example = "2027-01-01T09:00:00Z")
            long timeNanos,

            @Property(value = "The result.", example = "declined")
            String result,

            long retryAtNanos) {
        private static final int RESULT_CHARS_MAX = 80;

        /** Cuts a text from outside to the length that rows keep. */
        public static String shortened(String result) {
            if (result.length() <= RESULT_CHARS_MAX) {
                return result;
            }
            boolean splitsPair = Character.isLowSurrogate(result.charAt(RESULT_CHARS_MAX));
            return result.substring(0, splitsPair ? RESULT_CHARS_MAX - 1 : RESULT_CHARS_MAX);
        }
    }

    /** The state of a payment. */
    public enum Status implements StoredCode {
        /** The buyer has to pay. */
        @Code(1)
        REQUIRES_ACTION,
        /** The provider accepted the card and has not confirmed the charge. */
        @Code(2)
        PROCESSING,
        /** The provider confirmed the charge. */
        @Code(3)
        SUCCEEDED,
        /** The time to pay ran out, the payment was refused, or its charge has failed later. */
        @Code(4)
        FAILED,
        /** The shop cancelled the payment. */
        @Code(5)
        CANCELLED,
        /** The provider has not answered: perhaps the buyer has paid. */
        @Code(6)
        UNKNOWN;

        @Override
        public String word() {
            return name();
        }
    }

    /** An attempt as clients see it. */
    record ShownAttempt(
            @Property(value = "The time.", example = "2027-01-01T09:00:00Z")
            String time,

            @Property(value = "The result.", example = "declined")
            String result,

            @Property(value = "The time of the next attempt.", example = "2027-01-01T09:00:02Z")
            Optional<String> retryAt) {}

    /** A payment as clients see it. */
    public record Shown(
            Id id,
            @Property("The status.") Status status,

            @Property(value = "The sum of its orders.", example = "30.00")
            String amount,

            @Property(value = "The currency.", example = "USD")
            String currency,

            @Property(value = "The buyer.", example = "u1") String buyer,

            @Property(value = "The URL of the checkout page.", example = "http://localhost:8080/sandbox")
            String checkoutUrl,

            @Property(value = "The expiry of that page.", example = "2027-01-01T10:00:00Z")
            String expiresAt,

            @Property(value = "The refunded amount.", example = "0.00")
            String refunded,

            @Property("The orders.") List<Order.Shown> orders,
            @Property("The latest results, oldest first.") List<ShownAttempt> attempts,
            PaymentView.More more,

            @Property(value = "The log position of this answer.", example = "1:17")
            String position)
            implements RecordDocument {
        /** A copy without its lists and its metadata, which can be long. */
        public Shown summary() {
            return new Shown(
                    id,
                    status,
                    amount,
                    currency,
                    buyer,
                    checkoutUrl,
                    expiresAt,
                    refunded,
                    List.of(),
                    List.of(),
                    more.withoutMetadata(),
                    position);
        }
    }

    public long createdAtNanos() {
        return checkout.createdAtNanos();
    }

    public long amount() {
        return orders.stream().mapToLong(Order::amount).sum();
    }

    /** The item of its charge in a book. */
    public SettlementItem charge(long nanos) {
        return SettlementItem.of(id.tenant(), SettlementItem.Kind.CHARGE, id.paymentId(), money, amount(), nanos);
    }

    public boolean isPaid() {
        return status == Status.SUCCEEDED;
    }

    /** The amount that refunds and claims have taken from the orders. */
    public long refunded() {
        return orders.stream().mapToLong(Order::refunded).sum();
    }

    /** Whether the charge is in our books, even if it was refunded. */
    public boolean isBooked() {
        return isPaid() || refunded() > 0;
    }

    /** Whether the payment has no final status yet. */
    public boolean isOpen() {
        return status == Status.REQUIRES_ACTION || isAwaited();
    }

    public boolean isAwaited() {
        return status == Status.PROCESSING || status == Status.UNKNOWN;
    }

    public List<String> orderIds() {
        return orders.stream().map(Order::orderId).toList();
    }

    public Optional<Order> order(String orderId) {
        return orders.stream().filter(one -> one.orderId().equals(orderId)).findFirst();
    }

    public Payment with(Order changed) {
        List<Order> all = orders.stream()
                .map(one -> one.orderId().equals(changed.orderId()) ? changed : one)
                .toList();
        return new Payment(id, buyer, money, status, checkout, all, attempts, retry, hasRates);
    }

    public Payment with(Buyer other) {
        return new Payment(id, other, money, status, checkout, orders, attempts, retry, hasRates);
    }

    public Payment with(Checkout changed) {
        return new Payment(id, buyer, money, status, changed, orders, attempts, retry, hasRates);
    }

    /** Adds an attempt and schedules the next look-up at the sandbox. */
    public Payment with(Status now, long timeNanos, String result, Retry next) {
        return with(now, new Attempt(timeNanos, result, next.nextNanos()), next);
    }

    /** Adds an attempt whose retry another row schedules. */
    public Payment with(Status now, Attempt attempt) {
        return with(now, attempt, retry);
    }

    private Payment with(Status now, Attempt attempt, Retry next) {
        List<Attempt> all = new ArrayList<>(attempts);
        all.add(attempt);
        int first = Math.max(0, all.size() - ATTEMPTS_MAX);
        return new Payment(
                id, buyer, money, now, checkout, orders, List.copyOf(all.subList(first, all.size())), next, hasRates);
    }

    long lookUpNanos() {
        return retry().nextNanos();
    }
}
