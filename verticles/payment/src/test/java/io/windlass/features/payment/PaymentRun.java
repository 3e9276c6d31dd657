package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.api.ListStuck;
import io.windlass.features.payment.charges.ShopCommand;
import io.windlass.features.payment.payouts.PayoutCommand;
import io.windlass.features.payment.payouts.PayoutEvent;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.reconciliation.RunCommand;
import io.windlass.features.payment.refunds.RefundOrder;
import io.windlass.features.payment.reports.EntryCommand;
import io.windlass.features.payment.reports.EntryEvent;
import io.windlass.features.payment.sandbox.Card;
import io.windlass.features.payment.sandbox.FaultCommand;
import io.windlass.features.payment.sandbox.Happening;
import io.windlass.features.payment.sandbox.PaymentEffects;
import io.windlass.features.payment.sandbox.ProviderCommand;
import io.windlass.features.payment.sellers.SellerCommand;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Payout;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.results.EventWithResults;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A random run of shops, buyers and both providers. The node is killed and loses what has not
 * committed; requests, answers and webhooks are lost, repeated and reordered; outages outlast
 * Stripe's idempotency keys. {@link PaymentInvariants} then compares the money on all sides.
 */
public final class PaymentRun {
    private static final long SECOND = 1_000_000_000L;
    private static final long HOUR = 3_600 * SECOND;
    private static final int STEPS = 120;
    private static final int CARTS = 2;
    private static final List<Card> CARDS = List.of(Card.values());
    private static final List<Happening> HAPPENINGS = List.of(Happening.values());
    private static final int ROUNDS_MAX = 150;

    private final MoneyPartition node;
    private final StripeModel stripe;
    private final PaymentInvariants invariants;
    private final Map<Payout.Id, List<String>> disputesBefore = new HashMap<>();
    private final List<Effect<Payments>> requests = new ArrayList<>();
    private final List<Command<Payments>> incoming = new ArrayList<>();
    private final SplittableRandom random;
    private final boolean isStripe;
    private int kills;

    /** The totals of a run, and its failure if it has one. */
    public record Summary(long digest, long nanos, int events, int kills, Optional<String> failure) {}

    private PaymentRun(long seed, int kept) {
        random = new SplittableRandom(seed);
        isStripe = seed % 2 == 0;
        node = new MoneyPartition(Shop.newFeature(Shop.STRIPE, Optional.empty(), kept));
        node.isUpgrading = seed % 5 == 0;
        node.format = seed % 5 == 1 ? EventWithResults.FORMAT - 1 : FormatFeature.NEWEST;
        stripe = new StripeModel(random.split());
        invariants = new PaymentInvariants(node, stripe);
    }

    /** Runs a seed. Even ones use Stripe, odd ones the sandbox; two in three archive at once. */
    public static Summary of(long seed) {
        return of(seed, seed % 3 == 0 ? Integer.MAX_VALUE : 0);
    }

    static Summary of(long seed, int kept) {
        PaymentRun run = new PaymentRun(seed, kept);
        Optional<String> failure = Optional.empty();
        try {
            run.play();
            if (seed % 4 == 1) {
                new EntitlementRun(seed, kept).play();
            }
        } catch (AssertionError | RuntimeException wrong) {
            failure = Optional.of("seed " + seed + ": " + wrong);
        }
        MoneyPartition node = run.node;
        return new Summary(
                node.digest(),
                node.nowNanos() - MoneyPartition.START_NANOS,
                node.log().size(),
                run.kills,
                failure);
    }

    private void play() {
        for (int i = 0; i < 2; i++) {
            String account = random.nextInt(4) == 0 ? StripeModel.CLOSED : "acct_1";
            submit(new SellerCommand.PutSeller(
                    new Seller.Id(0, "s" + i), "Seller", Shop.DOLLAR, random.nextInt(1_000), account));
        }
        sellForTest();
        for (int i = 0; i < STEPS; i++) {
            useShop();
            useProvider();
            useNetwork();
            runNode();
            if (i % 40 == 39) {
                node.age();
                node.isUpgrading = false;
                node.format = FormatFeature.NEWEST;
            }
        }

        invariants.checkLedger();
        settle();
        node.payments.check(invariants::checkAll);
    }

    /** Leaves money of the sandbox in the books, half of the time as format 2 did. */
    private void sellForTest() {
        submit(open(Shop.id("test"), CARTS, random.nextBoolean() ? "old" : Psp.SANDBOX.marked("new"), false));
        submit(new ProviderCommand.UseCard("token-test", Card.PAYS));
        node.commit();
        node.pass(3 * SECOND);
        submit(new ShopCommand.DeliverOrder(new Order.Id(0, "o20")));
        node.commit();
    }

    private void useProvider() {
        if (isStripe && random.nextInt(8) == 0) {
            stripe.happen(node.nowNanos());
        } else if (!isStripe && random.nextInt(3) == 0) {
            Happening event = HAPPENINGS.get(random.nextInt(HAPPENINGS.size()));
            boolean isOfRefund = event == Happening.REFUND_FAILS || event == Happening.REFUND_SUCCEEDS;
            submit(new FaultCommand.Simulate(
                    Shop.id("p" + random.nextInt(CARTS)),
                    event,
                    Optional.of("7.77").filter(any -> event == Happening.DASHBOARD_REFUND),
                    Optional.empty(),
                    Optional.of("r" + random.nextInt(6)).filter(any -> isOfRefund),
                    random.nextInt(4) == 0));
        }
        if (!stripe.webhooks.isEmpty() && random.nextBoolean()) {
            StripeModel.Webhook webhook = takeAny(stripe.webhooks);
            if (random.nextInt(3) > 0) {
                new Requests<>(node, node.payments)
                        .webhook(webhook.type(), webhook.object(), Shop.STRIPE.webhookSecret());
            }
        }
    }

    private void payOut(Payout.Id id, String seller, String amount) {
        int before = node.log().size();
        submit(new PayoutCommand.RequestPayout(id, seller, amount, psp(), false));
        if (node.log().size() > before + 1) {
            disputesBefore.put(id, node.payments.read(invariants::disputesOfPaid));
        }
    }

    private Psp psp() {
        return isStripe ? Psp.STRIPE_TEST : Psp.SANDBOX;
    }

    /** Lets time pass, and checks the transfers that the node releases meanwhile. */
    private List<Effect<Payments>> pass(long nanos) {
        node.commit();
        int before = node.log().size();
        List<Effect<Payments>> effects = node.pass(nanos);
        List<Event<?>> events = node.log().subList(before, node.log().size()).stream()
                .filter(event -> !event.getClass().getSimpleName().equals("Archived"))
                .toList();
        if (events.size() == 1 && events.get(0) instanceof PayoutEvent.TransferRequested released) {
            invariants.checkRelease(
                    released.cause().id(), disputesBefore.get(released.cause().id()));
        }
        return effects;
    }

    private void useShop() {
        int cart = random.nextInt(CARTS);
        Payment.Id id = Shop.id("p" + cart + (random.nextInt(5) == 0 ? "-again" : ""));
        int seller = random.nextInt(2);
        String order = "o" + cart + seller;
        String amount = random.nextInt(12) + "." + random.nextInt(10);
        int number = random.nextInt(6);
        switch (random.nextInt(20)) {
            case 0 -> submit(new ShopCommand.CancelPayment(id));
            case 1, 2, 3, 4, 5 -> submit(open(id, cart, psp().marked("secret"), isStripe));
            case 6, 7, 8, 9, 10, 11 -> pay(id);
            case 12, 13, 14 -> submit(new RefundOrder(new Refund.Id(0, "r" + number), id.paymentId(), order, amount));
            case 15, 16, 17 -> submit(new ShopCommand.DeliverOrder(new Order.Id(0, order)));
            default -> payOut(new Payout.Id(0, "out" + number), "s" + seller, amount);
        }
    }

    private ShopCommand.OpenPayment open(Payment.Id id, int cart, String secret, boolean isAtStripe) {
        return new ShopCommand.OpenPayment(
                id,
                new Payment.Buyer("u1", "https://shop.example/"),
                List.of(
                        new Order.Wanted("o" + cart + 0, "s0", "9.35", "USD"),
                        new Order.Wanted("o" + cart + 1, "s1", "17.99", "USD")),
                "token-" + id.paymentId(),
                secret,
                isAtStripe);
    }

    /** A buyer reaches Stripe's page only after the node has stored its address. */
    private void pay(Payment.Id id) {
        if (!isStripe) {
            submit(new ProviderCommand.UseCard("token-" + id.paymentId(), CARDS.get(random.nextInt(CARDS.size()))));
            return;
        }
        node.payments
                .read(() -> node.payments.committed.sessions.find(id))
                .filter(session -> !session.url().isEmpty())
                .ifPresent(session -> stripe.pay(session.sessionId(), node.nowNanos()));
    }

    private void useNetwork() {
        for (int i = 0; i < 3 && !requests.isEmpty(); i++) {
            Effect<Payments> effect = takeAny(requests);
            CallResult lost = CallResult.failed("lost");
            CallResult result = random.nextInt(8) == 0 ? lost : execute(effect);
            incoming.add(effect.then().apply(random.nextInt(5) == 0 ? lost : result));
        }
        while (!incoming.isEmpty() && random.nextInt(3) > 0) {
            Command<Payments> command = takeAny(incoming);
            if (random.nextInt(8) > 0) {
                submit(command);
            }
        }
    }

    /** Picks an item in any order, and sometimes leaves it to come again. */
    private <T> T takeAny(List<T> items) {
        int index = random.nextInt(items.size());
        return random.nextInt(5) == 0 ? items.get(index) : items.remove(index);
    }

    private CallResult execute(Effect<Payments> effect) {
        if (effect.call() instanceof HttpCall call) {
            if (call.url().startsWith(Shop.STRIPE.url())) {
                return stripe.serve(call, node.nowNanos());
            }
            incoming.add(notice(call));
        }
        return StripeModel.ok(Map.of("mismatches", 0L));
    }

    private static ProviderCommand.TakeNotice notice(HttpCall call) {
        String[] signature = call.headers().get(PaymentEffects.SIGNATURE).split(",", -1);
        List<String> words = List.of(call.body().split("\"", -1));
        return new ProviderCommand.TakeNotice(
                Shop.id(words.get(words.indexOf("payment_id") + 2)),
                words.get(words.indexOf("type") + 2),
                signature[0].substring("t=".length()) + "." + call.body(),
                signature[1].substring("v1=".length()));
    }

    private void runNode() {
        int dice = random.nextInt(100);
        if (dice < 5) {
            kills++;
            node.kill();
        }
        if (dice == 0) {
            outage();
        } else if (dice < 15) {
            node.carry();
        } else if (dice < 60) {
            node.commit();
        } else if (dice < 90) {
            requests.addAll(pass(random.nextLong(6 * SECOND)));
        }
    }

    /** Requests time out during an outage; webhooks still arrive after it. */
    private void outage() {
        requests.clear();
        requests.addAll(node.pass(random.nextLong(50 * HOUR)));
    }

    /** Ends the faults, and repeats stuck requests as an operator would. */
    private void settle() {
        node.kill();
        stripe.recover();
        // Nightly runs would never let the node rest.
        submit(new RunCommand.StartNight(0, new UtcDay(100_000)));
        node.commit();
        outage();
        int quiet = 0;
        for (int round = 0; quiet < 3; round++) {
            assertTrue(
                    round < ROUNDS_MAX,
                    () -> "the node does not come to rest: "
                            + node
                                    .log()
                                    .subList(node.log().size() - 8, node.log().size())
                                    .stream()
                                    .filter(event -> !isIdle(event))
                                    .toList());
            int before = node.log().size();
            pass(isStripe ? 7 * HOUR : 200 * HOUR)
                    .forEach(effect -> submit(effect.then().apply(execute(effect))));
            incoming.forEach(this::submit);
            incoming.clear();
            node.carry();
            node.commit();
            if (quiet == 1 || round % 10 == 9) {
                repeatStuck();
            }
            List<Event<?>> events = node.log().subList(before, node.log().size());
            boolean isMidRound = node.payments
                    .committed
                    .stripe
                    .feeds
                    .find(new StripeFeed.Id(0, psp()))
                    .filter(feed -> !feed.round().after().isEmpty())
                    .isPresent();
            quiet = !events.stream().allMatch(PaymentRun::isIdle) ? 0 : isMidRound ? quiet : quiet + 1;
        }
    }

    private static boolean isIdle(Event<?> event) {
        return event instanceof EntryEvent.EntriesNoted page
                && page.cause().entries().isEmpty();
    }

    private void repeatStuck() {
        RestoreRun.openEntries(node)
                .forEach(one -> submit(new EntryCommand.AssignEntry(
                        one.id(), Optional.empty(), Optional.empty(), true, false, "our loss")));
        var found = (Finding.Found<Payments>) node.payments.read(
                () -> new ListStuck(0, 1_000, Optional.empty()).ask(node.payments.committed, node.committedMoment()));
        var stuck = (ListStuck.Stuck) ((Answer.Accepted) found.answer()).document();
        stuck.payments().forEach(one -> submit(new ProviderCommand.RetryPayment(Shop.id(one.paymentId()), "stuck")));
        stuck.refunds()
                .forEach(one -> submit(new RefundOrder(
                        one.id(), one.paymentId(), one.orderId(), one.money().amount())));
        stuck.payouts().forEach(one -> submit(new PayoutCommand.ResumeTransfer(one.id())));
    }

    private void submit(Command<Payments> command) {
        node.payments.submit(command);
    }
}
