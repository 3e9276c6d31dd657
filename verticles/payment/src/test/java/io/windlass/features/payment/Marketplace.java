package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.reconciliation.RunCommand;
import io.windlass.features.payment.sellers.SellerCommand;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.feature.Effect;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A shop at a {@link StripeModel} whose refunds and transfers can be made to wait. */
final class Marketplace {
    final Shop shop;
    final StripeModel stripe;

    /** The answer to transfers under a new idempotency key, in place of Stripe's. */
    Optional<CallResult> refusal = Optional.empty();

    /** The fate of the requests that move money. */
    Network network = Network.SOUND;

    /** Sees each transfer at the moment when Stripe makes it. */
    Consumer<Map<String, Object>> onTransfer = transfer -> {};

    private final Map<String, Optional<CallResult>> refusals = new HashMap<>();

    enum Network {
        SOUND,
        LOSES_REQUESTS,
        LOSES_ANSWERS
    }

    Marketplace(int format, int kept) {
        this(format, kept, Shop.STRIPE);
    }

    Marketplace(int format, int kept, PaymentSettings.Stripe account) {
        MoneyPartition node = new MoneyPartition(Shop.newFeature(account, Optional.empty(), kept));
        node.format = format;
        shop = new Shop(node);
        stripe = new StripeModel(new SplittableRandom(0));
        stripe.recover();
        shop.submit(new RunCommand.StartNight(0, new UtcDay(100_000)));
    }

    void lackFunds() {
        refusal = Optional.of(BalanceEntriesTest.error(400, "balance_insufficient"));
    }

    void seller(String id, int percent, String account) {
        shop.submit(new SellerCommand.PutSeller(new Seller.Id(0, id), "Seller", Shop.DOLLAR, 100 * percent, account));
    }

    void schedule(String seller, String interval, long days) {
        assertHas(
                shop.call(
                        "POST /v1/sellers/{seller_id}/schedule",
                        "seller_id",
                        seller,
                        "interval",
                        interval,
                        "delay_days",
                        days),
                "'closed'");
    }

    /** Opens a payment with one order of the same id, and returns the intent of the debit that its buyer starts. */
    Map<String, Object> debit(String id, String seller, long cents) {
        return debit(id, seller, cents, 1);
    }

    /** The same with {@code count} orders of {@code cents} each. */
    Map<String, Object> debit(String id, String seller, long cents, int count) {
        List<Map<String, String>> orders = IntStream.range(0, count)
                .mapToObj(i -> Map.of(
                        "order_id",
                        i == 0 ? id : id + "-" + i,
                        "seller_id",
                        seller,
                        "amount",
                        Shop.DOLLAR.format(cents),
                        "currency",
                        "USD"))
                .toList();
        shop.call("POST /v1/payments", "payment_id", id, "buyer", "ann", "return_url", "app://paid", "orders", orders);
        while (stripe.find("checkout.session", "client_reference_id", id).isEmpty()) {
            work(Duration.ofSeconds(1), 1);
        }

        Map<String, Object> session =
                stripe.find("checkout.session", "client_reference_id", id).get(0);
        Map<String, Object> intent = stripe.create(
                "payment_intent",
                Map.of(
                        "status",
                        "processing",
                        "amount",
                        cents * count,
                        "session",
                        session.get("id"),
                        "metadata",
                        session.get("metadata")));
        intent.put("payment_intent", intent.get("id"));
        session.putAll(Map.of("status", "complete", "payment_intent", intent.get("id")));
        stripe.enter("charge", intent, 1, 0);
        return intent;
    }

    String deliver(String order) {
        return shop.call("POST /v1/orders/{order_id}/delivered", "order_id", order);
    }

    String payOut(String id, String seller, long cents) {
        return shop.call("POST /v1/payouts", "payout_id", id, "seller_id", seller, "amount", Shop.DOLLAR.format(cents));
    }

    String cancel(String payout) {
        return shop.call("POST /v1/payouts/{payout_id}/cancel", "payout_id", payout);
    }

    void failRefund(Map<String, Object> refund, boolean isCancelled) {
        refund.put("status", isCancelled ? "canceled" : "failed");
        refund.put("failure_reason", isCancelled ? "merchant_request" : "lost_or_stolen_card");
        stripe.enter("refund_failure", refund, 1, 0);
    }

    void reverse(Map<String, Object> transfer, long cents) {
        stripe.enter("transfer_reversal", Map.of("id", "trr", "transfer", transfer.get("id"), "amount", cents), 1, 0);
    }

    List<Map<String, Object>> transfers() {
        return stripe.find("transfer", "currency", "usd");
    }

    /** Lets the node read all that has happened at Stripe; no transfer arrives there meanwhile. */
    void learn() {
        for (int round = 0; round < 3; round++) {
            turn(Duration.ofMinutes(round == 0 ? 61 : 1), false);
        }
    }

    void work(Duration pause, int rounds) {
        for (int round = 0; round < rounds; round++) {
            turn(pause, true);
        }
    }

    private void turn(Duration pause, boolean sendsTransfers) {
        for (Effect<Payments> effect : shop.pass(pause)) {
            if (sendsTransfers || !effect.id().startsWith("transfer")) {
                shop.submit(effect.then()
                        .apply(
                                effect.call() instanceof HttpCall call
                                        ? serve(call)
                                        : StripeModel.ok(Map.of("mismatches", 0L))));
            }
        }
        shop.book();
    }

    private CallResult serve(HttpCall call) {
        boolean isTransfer = call.url().endsWith("/transfers");
        Network fate = isTransfer || call.url().endsWith("/refunds") ? network : Network.SOUND;
        if (fate == Network.LOSES_REQUESTS) {
            return CallResult.failed("lost");
        }

        int before = transfers().size();
        Optional<CallResult> refused = isTransfer
                ? refusals.computeIfAbsent(call.headers().get("Idempotency-Key"), key -> refusal)
                : Optional.empty();
        CallResult result = refused.orElseGet(() -> stripe.serve(call, shop.node.nowNanos()));
        transfers().stream().skip(before).forEach(onTransfer);
        return fate == Network.LOSES_ANSWERS ? CallResult.failed("lost") : result;
    }
}
