package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.api.ListStuck;
import io.windlass.features.payment.charges.ShopCommand;
import io.windlass.features.payment.payouts.PayoutCommand;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.refunds.RefundOrder;
import io.windlass.features.payment.reports.EntryCommand;
import io.windlass.features.payment.sandbox.ProviderCommand;
import io.windlass.features.payment.sellers.SellerCommand;
import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.state.ListedEntry;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.ProviderEntries;
import io.windlass.features.payment.state.ProviderEntry;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A random run in which the node goes back to a backup while Stripe remembers. The shop repeats its requests and pays
 * out all that is payable, buyers pay whenever they are asked to, and somebody acts in the dashboard. The sellers'
 * entitlements are computed from Stripe's objects alone.
 */
public final class RestoreRun {
    private static final long SECOND = 1_000_000_000L;
    private static final long HOUR = 3_600 * SECOND;
    private static final int CARTS = 3;
    private static final long PRICE = 2_000;

    private final SplittableRandom random;
    private final StripeModel stripe;
    private final PaymentFeature feature;
    private MoneyPartition node;
    private int backup;
    private int serial;

    private RestoreRun(long seed) {
        random = new SplittableRandom(seed);
        stripe = new StripeModel(random.split());
        feature = Shop.newFeature(Shop.STRIPE, Optional.empty(), seed % 3 == 0 ? 0 : Integer.MAX_VALUE);
        node = new MoneyPartition(feature);
    }

    /** Runs a seed, and returns its failure if it has one. */
    public static Optional<String> of(long seed) {
        try {
            new RestoreRun(seed).play();
            return Optional.empty();
        } catch (AssertionError | RuntimeException wrong) {
            return Optional.of("seed " + seed + " with restores: " + wrong);
        }
    }

    private void play() {
        for (int seller = 0; seller < 2; seller++) {
            submit(new SellerCommand.PutSeller(
                    new Seller.Id(0, "s" + seller), "Seller", Shop.DOLLAR, 0, "acct_" + seller));
        }
        open(0);
        backup = node.log().size();
        for (int step = 0; step < 70; step++) {
            work(random.nextLong(8 * SECOND), true);
            act(random.nextInt(CARTS), random.nextInt(2));
        }
        stripe.recover(() -> true);
        IntStream.range(0, CARTS).forEach(this::open);
        for (int round = 0; round < 48; round++) {
            work(HOUR, false);
            if (round % 8 == 0) {
                resume();
            }
            assign();
        }
        node.payments.check(this::check);
    }

    private void act(int cart, int seller) {
        String order = "o" + cart + seller;
        switch (random.nextInt(20)) {
            case 0, 1, 2 -> open(cart);
            case 3, 4, 5, 6 ->
                node.payments
                        .read(() -> node.payments.committed.sessions.find(Shop.id("p" + cart)))
                        .filter(session -> !session.url().isEmpty())
                        .ifPresent(session -> stripe.pay(session.sessionId(), node.nowNanos()));
            case 7, 8, 9 -> submit(new ShopCommand.DeliverOrder(new Order.Id(0, order)));
            case 10, 11 -> refund(cart, seller);
            case 12, 13, 14 ->
                submit(new PayoutCommand.RequestPayout(
                        new Payout.Id(0, "out" + ++serial),
                        "s" + seller,
                        Shop.DOLLAR.format(sums(seller).payable()),
                        Psp.STRIPE_TEST,
                        false));
            case 15 -> useDashboard(seller);
            case 16 -> assign();
            case 17 -> backup = node.log().size();
            case 18 -> restore();
            default -> {
                stripe.webhooks.forEach(one -> new Requests<>(node, node.payments)
                        .webhook(one.type(), one.object(), Shop.STRIPE.webhookSecret()));
                node.commit();
            }
        }
    }

    /** Half of the outages outlast Stripe's idempotency keys. The shop is quicker than the feed. */
    private void restore() {
        int incarnation = ++serial;
        node = node.restored(feature.in(() -> incarnation), backup);
        node.pass(random.nextLong(48 * HOUR));
        open(random.nextInt(CARTS));
        refund(random.nextInt(CARTS), random.nextInt(2));
    }

    private void open(int cart) {
        List<Order.Wanted> orders = IntStream.range(0, 2)
                .mapToObj(
                        seller -> new Order.Wanted("o" + cart + seller, "s" + seller, Shop.DOLLAR.format(PRICE), "USD"))
                .toList();
        submit(new ShopCommand.OpenPayment(
                Shop.id("p" + cart),
                new Payment.Buyer("u1", "https://shop.example/"),
                orders,
                "token" + cart,
                Psp.STRIPE_TEST.marked("secret"),
                true));
    }

    private void refund(int cart, int seller) {
        submit(new RefundOrder(new Refund.Id(0, "r" + cart + seller), "p" + cart, "o" + cart + seller, "3.00"));
    }

    private void useDashboard(int seller) {
        String account = "acct_" + seller;
        switch (random.nextInt(4)) {
            case 0 ->
                stripe.enter(
                        "transfer",
                        stripe.create(
                                "transfer", Map.of("destination", account, "amount", 200L, "status", "succeeded")),
                        -1,
                        0);
            case 1 ->
                stripe.enter(serial % 2 == 0 ? "topup" : "other_adjustment", Map.of("id", "tu", "amount", 70L), 1, 0);
            case 2 ->
                stripe.find("payment_intent", "status", "succeeded").stream()
                        .map(one -> one.get("id"))
                        .limit(1)
                        .filter(intent -> stripe.sum("payment_intent", intent) > 0)
                        .forEach(intent -> stripe.refund(
                                Map.of("payment_intent", intent, "amount", stripe.sum("payment_intent", intent))));
            default ->
                stripe.find("transfer", "destination", account).stream()
                        .filter(one -> sent(one) > 0)
                        .forEach(one -> stripe.enter(
                                "transfer_reversal",
                                Map.of("id", "trr", "transfer", one.get("id"), "amount", 100L),
                                1,
                                0));
        }
    }

    private long sent(Map<String, Object> transfer) {
        return (Long) transfer.get("amount") - stripe.sum("transfer", transfer.get("id"));
    }

    static List<ProviderEntry> openEntries(MoneyPartition node) {
        return node.payments.read(() -> node.payments.committed.entries.byStatus.between(
                ProviderEntries.group(0, ProviderEntry.Status.OPEN), 0, Long.MAX_VALUE, 1_000));
    }

    /** The operator explains only the dashboard's transfers and adjustments; all else must match by itself. */
    private void assign() {
        for (ProviderEntry entry : openEntries(node)) {
            ListedEntry listed = entry.listed();
            Optional<String> seller =
                    Optional.of(listed.destination().replace("acct_", "s")).filter(id -> listed.isTransfer());
            if (listed.owner() == ListedEntry.Owner.HOLDER
                    && (seller.isEmpty() || entry.gross().units() < 0)) {
                submit(new EntryCommand.AssignEntry(
                        entry.id(), Optional.empty(), seller, seller.isEmpty(), false, "ours"));
            }
        }
    }

    private void resume() {
        var stuck = (ListStuck.Stuck)
                ((Answer.Accepted) new Requests<>(node, node.payments).call("GET /v1/payments/stuck")).document();
        stuck.payments().forEach(one -> submit(new ProviderCommand.RetryPayment(Shop.id(one.paymentId()), "stuck")));
        stuck.refunds()
                .forEach(one -> submit(new RefundOrder(
                        one.id(), one.paymentId(), one.orderId(), one.money().amount())));
        stuck.payouts().forEach(one -> submit(new PayoutCommand.ResumeTransfer(one.id())));
    }

    private void work(long nanos, boolean losesAnswers) {
        for (Effect<Payments> effect : node.pass(nanos)) {
            CallResult result = effect.call() instanceof HttpCall call
                    ? stripe.serve(call, node.nowNanos())
                    : StripeModel.ok(Map.of("mismatches", 0L));
            submit(effect.then().apply(losesAnswers && random.nextInt(8) == 0 ? CallResult.failed("lost") : result));
        }
        node.carry();
        node.commit();
    }

    private void check() {
        for (int seller = 0; seller < 2; seller++) {
            long sold = 0;
            long earned = 0;
            for (int cart = 0; cart < CARTS; cart++) {
                long charges = stripe.find("checkout.session", "client_reference_id", "p" + cart).stream()
                        .filter(one -> one.containsKey("payment_intent"))
                        .count();
                long refunds = stripe.find("refund", "metadata[refund_id]", "r" + cart + seller)
                        .size();
                assertTrue(charges <= 1, "a buyer is charged twice");
                assertTrue(refunds <= 1, "a buyer is refunded twice");
                sold += charges * PRICE;
                earned += stripe.kept("p" + cart) == 0 ? 0 : PRICE - 300 * refunds;
            }
            List<Map<String, Object>> transfers = stripe.find("transfer", "destination", "acct_" + seller);
            assertTrue(
                    transfers.stream()
                                    .filter(one -> one.containsKey("transfer_group"))
                                    .mapToLong(this::sent)
                                    .sum()
                            <= sold,
                    "a seller is paid twice");
            assertEquals(
                    earned - transfers.stream().mapToLong(this::sent).sum(),
                    sums(seller).pending() + sums(seller).payable(),
                    "a seller has another sum than it is entitled to");
        }
        assertEquals(
                0, node.payments.committed.entries.openCount(new StripeFeed.Id(0, Psp.STRIPE_TEST)), "open entries");
        assertEquals(
                stripe.total("", "fee") - stripe.total("", "amount"),
                node.posted("provider:USD"),
                "the provider's account");
        node.payments.committed.reconciliations.mismatches.forEach(
                one -> assertTrue(one.kind() != Mismatch.Kind.BALANCE, one::toString));
        new PaymentInvariants(node, stripe).checkLedger();
    }

    private Seller seller(int number) {
        return node.payments
                .committed
                .sellers
                .find(new Seller.Id(0, "s" + number))
                .orElseThrow();
    }

    private void submit(Command<Payments> command) {
        node.payments.submit(command);
        node.commit();
    }

    private Seller.Sums sums(int seller) {
        return node.payments.committed.books.at(seller(seller), Psp.STRIPE_TEST);
    }
}
