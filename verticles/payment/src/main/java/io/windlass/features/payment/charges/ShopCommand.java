package io.windlass.features.payment.charges;

import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.state.DelayedOrder;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payment.Status;
import io.windlass.features.payment.state.PaymentAction;
import io.windlass.features.payment.state.PaymentCommand;
import io.windlass.features.payment.state.PaymentDetails;
import io.windlass.features.payment.state.PaymentRejection;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Seller;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.effect.Retry;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Commands of shops. */
public sealed interface ShopCommand extends PaymentCommand {
    /** The lifetime of a checkout page. */
    long PAGE_NANOS = 3_600_000_000_000L;

    /**
     * Opens a payment.
     *
     * @param token the secret part of the checkout URL
     * @param secret the key that signs the sandbox's webhooks; see {@link Psp#ofSecret}
     * @param isStripe whether the buyer pays at Stripe
     */
    @Message(value = 0x0702, version = 2, format = 2)
    record OpenPayment(
            Payment.Id id,
            Payment.Buyer buyer,
            List<Order.Wanted> orders,
            String token,
            String secret,
            @Since(2) boolean isStripe)
            implements ShopCommand, AddsRows {
        /** A repeated request must get its payment, or the shop takes it for refused. */
        @Override
        public Growth growth(Payments state) {
            return state.payments.contains(id) ? Growth.NONE : Growth.NEW_ITEM;
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            return state.details.contains(id)
                    ? Outcome.refused(PaymentRejection.PAYMENT_EXISTS_DIFFERENT)
                    : decide(state, moment, Optional.empty());
        }

        /** Decides as if the seller {@code added} existed. */
        public Outcome<Payments> decide(Payments state, Moment moment, Optional<Seller> added) {
            Optional<Payment> before = state.payments.find(id);
            if (before.isPresent()) {
                return isSame(before.get())
                        ? Outcome.answered(state.answer(id, moment))
                        : Outcome.refused(PaymentRejection.PAYMENT_EXISTS_DIFFERENT);
            }
            Psp psp = state.stripe.psp(id.tenant(), psp());
            if (psp != psp()) {
                return new OpenPayment(id, buyer, orders, token, psp.marked(secret), true).decide(state, moment, added);
            }
            if (psp == Psp.NONE) {
                return Outcome.refused(PaymentRejection.NO_PROVIDER);
            }
            Set<String> ids = new HashSet<>();
            if (orders.isEmpty() || !orders.stream().allMatch(one -> ids.add(one.orderId()))) {
                return Outcome.answered(new Malformed(
                        FieldType.INVALID_FIELD, "orders", "orders needs at least one order, and distinct order ids"));
            }
            return orders.stream()
                    .flatMap(order -> refusal(order, state, added).stream())
                    .findFirst()
                    .orElseGet(() -> checkRisk(state, moment, added));
        }

        /**
         * The provider that the node or the tenant has chosen; a guess for a secret of format 2.
         */
        Psp psp() {
            return Psp.ofSecret(secret).orElse(isStripe ? Psp.STRIPE_TEST : Psp.SANDBOX);
        }

        private Outcome<Payments> opened(Payments state) {
            ShopEvent opened = new ShopEvent.PaymentOpened(this);
            return Psp.ofSecret(secret).isPresent() && state.books.lacks(id.tenant(), psp())
                    ? new Outcome.Logged<>(List.of(new ShopEvent.ProviderFirstUsed(Opening.of(this)), opened))
                    : Outcome.logged(opened);
        }

        private Outcome<Payments> checkRisk(Payments state, Moment moment, Optional<Seller> added) {
            Denomination money = added.map(Seller::money).orElseGet(() -> money(state));
            Payment payment = made(state, money, false, moment);
            if (psp().isBelowMinimum(money.code(), payment.amount())) {
                return Outcome.refused(PaymentRejection.AMOUNT_TOO_SMALL);
            }
            Optional<String> rule = state.risks.brokenRule(payment);
            return rule.isEmpty()
                    ? opened(state)
                    : Outcome.answered(
                            Answer.rejected(PaymentRejection.RISK_REJECTED, out -> out.text("rule", rule.get())));
        }

        private boolean isSame(Payment payment) {
            return payment.buyer().equals(buyer)
                    && payment.orders().size() == orders.size()
                    && IntStream.range(0, orders.size())
                            .allMatch(
                                    i -> isSame(orders.get(i), payment.orders().get(i), payment.money()));
        }

        private static boolean isSame(Order.Wanted wanted, Order order, Denomination money) {
            return wanted.orderId().equals(order.orderId())
                    && wanted.sellerId().equals(order.sellerId())
                    && wanted.currency().equals(money.code())
                    && money.units("amount", wanted.amount()).equals(Read.good(order.amount()));
        }

        private Optional<Outcome<Payments>> refusal(Order.Wanted order, Payments state, Optional<Seller> added) {
            Seller.Id sellerId = new Seller.Id(id.tenant(), order.sellerId());
            Optional<Seller> seller = state.sellers
                    .find(sellerId)
                    .or(() -> added.filter(one -> one.id().equals(sellerId)));
            if (seller.isEmpty()) {
                return Optional.of(Outcome.refused(PaymentRejection.SELLER_NOT_FOUND));
            }
            if (state.closedSellers.contains(sellerId)) {
                return Optional.of(Outcome.refused(PaymentRejection.SELLER_CLOSED));
            }
            boolean isTaken = state.places
                    .find(new Order.Id(id.tenant(), order.orderId()))
                    .flatMap(place -> state.payments.find(place.payment()))
                    .filter(other -> other.isOpen() || other.isPaid())
                    .isPresent();
            if (isTaken) {
                return Optional.of(Outcome.refused(PaymentRejection.ORDER_IN_PAYMENT));
            }
            if (!order.currency().equals(seller.get().money().code())
                    || !order.currency().equals(orders.get(0).currency())) {
                return Optional.of(Outcome.refused(PaymentRejection.CURRENCY_MISMATCH));
            }
            if (state.books.at(seller.get(), psp()).isFull()) {
                return Optional.of(Outcome.refused(PaymentRejection.SELLER_FULL));
            }
            Predicate<Order.Wanted> isFree =
                    one -> seller.get().money().units("amount", one.amount()).equals(Read.good(0L));
            boolean isGift = isFree.test(order) && !orders.stream().allMatch(isFree);
            return !isGift && seller.get().amount("amount", order.amount()) instanceof Read.Bad<Long> bad
                    ? Optional.of(Outcome.answered(bad.why()))
                    : Optional.empty();
        }

        /** The payment, whose amounts have been checked. */
        Payment made(Payments state, Moment moment) {
            return made(state, money(state), state.serials.isRevised(), moment);
        }

        private Payment made(Payments state, Denomination money, boolean hasRates, Moment moment) {
            long now = moment.timeNanos();
            long end = now + PAGE_NANOS;
            return new Payment(
                    id,
                    buyer,
                    money,
                    Status.REQUIRES_ACTION,
                    new Payment.Checkout(token, secret, now, end, false, 0),
                    orders.stream()
                            .map(order -> order.in(
                                    money, hasRates ? seller(state, order).fee() : 0))
                            .toList(),
                    List.of(),
                    new Retry(0, now, isStripe ? Retry.NEVER : end),
                    hasRates);
        }

        private Denomination money(Payments state) {
            return seller(state, orders.get(0)).money();
        }

        private Seller seller(Payments state, Order.Wanted order) {
            return state.seller(new Seller.Id(id.tenant(), order.sellerId()));
        }
    }

    /** Opens a payment that has descriptions, metadata or a cancel address. */
    @Message(value = 0x071E, version = 2, format = 3)
    record DescribePayment(OpenPayment opening, PaymentDetails details) implements ShopCommand, AddsRows {

        @Override
        public Growth growth(Payments state) {
            return opening.growth(state);
        }

        @Override
        public int bytes() {
            return 16_384;
        }

        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            if (state.payments.contains(opening.id)
                    && !state.details(opening.id).equals(details)) {
                return Outcome.refused(PaymentRejection.PAYMENT_EXISTS_DIFFERENT);
            }

            Outcome<Payments> outcome = opening.decide(state, moment, Optional.empty());
            return outcome instanceof Outcome.Logged<Payments> logged
                    ? new Outcome.Logged<>(Stream.concat(
                                    Stream.of(new ShopEvent.PaymentDescribed(Opening.of(opening), details)),
                                    logged.events().stream())
                            .toList())
                    : outcome;
        }
    }

    /** An {@link OpenPayment} inside an event that has only one version. */
    record Opening(
            Payment.Id id,
            Payment.Buyer buyer,
            List<Order.Wanted> orders,
            String token,
            String secret,
            boolean isStripe) {
        static Opening of(OpenPayment open) {
            return new Opening(open.id, open.buyer, open.orders, open.token, open.secret, open.isStripe);
        }

        OpenPayment command() {
            return new OpenPayment(id, buyer, orders, token, secret, isStripe);
        }
    }

    /** Cancels an unpaid payment. */
    @Message(value = 0x0703, format = 2)
    record CancelPayment(Payment.Id id) implements ShopCommand, PaymentAction {
        @Override
        public Outcome<Payments> decide(Payment payment, Payments state, Moment moment) {
            if (payment.status() == Status.CANCELLED) {
                return Outcome.answered(state.answer(id, moment));
            }
            return payment.status() == Status.REQUIRES_ACTION
                    ? Outcome.logged(new ShopEvent.PaymentCancelled(this))
                    : Outcome.refused(PaymentRejection.PAYMENT_NOT_OPEN);
        }
    }

    /** Makes the seller's share of an order payable. */
    @Message(value = 0x0708, format = 2)
    record DeliverOrder(Order.Id id) implements ShopCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            Optional<Order.Place> place = state.places.find(id);
            if (place.isEmpty()) {
                return Outcome.refused(PaymentRejection.ORDER_NOT_FOUND);
            }
            Payment payment = state.payment(place.get().payment());
            if (!payment.isPaid()) {
                return Outcome.refused(PaymentRejection.PAYMENT_NOT_PAID);
            }
            return DelayedOrder.after(
                                    state, payment, payment.order(id.orderId()).orElseThrow())
                            .isDelivered()
                    ? PaymentCommand.done(ShopEvent.delivery(state, payment, id))
                    : Outcome.logged(new ShopEvent.OrderDelivered(this));
        }
    }

    /** Makes a delayed order payable. Sent by the node at its time, or earlier by an operator. */
    @Message(value = 0x0752, format = 5)
    record EndDelay(DelayedOrder.Id id) implements ShopCommand {
        @Override
        public Outcome<Payments> decide(Payments state, Moment moment) {
            if (state.books.delays.contains(id)) {
                return Outcome.logged(new ShopEvent.DelayEnded(this));
            }
            return state.payments
                            .find(id.payment())
                            .flatMap(one -> one.order(id.orderId()))
                            .isPresent()
                    ? Outcome.answered(state.answer(id.payment(), moment))
                    : Outcome.refused(PaymentRejection.ORDER_NOT_FOUND);
        }
    }
}
