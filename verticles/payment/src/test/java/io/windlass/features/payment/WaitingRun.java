package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.api.ListStuck;
import io.windlass.features.payment.payouts.PayoutCommand;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.format.FormatFeature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * A random run at Stripe in which fees, accounts, schedules, claims and the format change while payouts, refunds and
 * debits wait. A model without any rule of payments judges each transfer as it is made, and every party at the end.
 */
public final class WaitingRun {
    private static final long DAY = 86_400_000_000_000L;
    private static final int STEPS = 40;

    private final SplittableRandom random;
    private final Marketplace market;
    private final Shop shop;
    private final List<Vendor> vendors = List.of(new Vendor("s0"), new Vendor("s1"));
    private final List<Purchase> purchases = new ArrayList<>();
    private final Set<Object> cancelled = new HashSet<>();

    /** The part of each refund that was a new promise, by our id or else by Stripe's. */
    private final Map<Object, Long> promises = new HashMap<>();

    private int step;
    private int kills;

    private static final class Vendor {
        final String id;
        String account = "";
        int percent;
        int delayDays;

        Vendor(String id) {
            this.id = id;
        }
    }

    /** The buyer is entitled to the promised refunds, the seller to the rest less the fee of the sale. */
    private static final class Purchase {
        String id;
        Vendor vendor;
        Map<String, Object> intent;
        int percent;
        long price;
        long promised;
        long byCard;
        long byHand;
        long disputed;
        long payableNanos = Long.MAX_VALUE;

        boolean isPaid() {
            return intent.get("status").equals("succeeded");
        }

        long owed() {
            return Math.max(0, promised - byCard - byHand - disputed);
        }

        long kept() {
            return isPaid() ? price - Math.max(promised, byCard + byHand + disputed) : 0;
        }

        long fee() {
            return (kept() * percent + 50) / 100;
        }
    }

    private WaitingRun(long seed) {
        random = new SplittableRandom(seed);
        market = new Marketplace(4 + random.nextInt(3), random.nextInt(4) == 0 ? 0 : Integer.MAX_VALUE);
        shop = market.shop;
    }

    /** Runs a seed. A third of the seeds begin in format 4, and a third in format 5. */
    public static PaymentRun.Summary of(long seed) {
        WaitingRun run = new WaitingRun(seed);
        Optional<String> failure = Optional.empty();
        try {
            run.play();
        } catch (AssertionError | RuntimeException wrong) {
            failure = Optional.of("seed " + seed + " with waits: " + wrong);
        }

        MoneyPartition node = run.shop.node;
        long nanos = node.nowNanos() - MoneyPartition.START_NANOS;
        return new PaymentRun.Summary(node.digest(), nanos, node.log().size(), run.kills, failure);
    }

    private void play() {
        market.onTransfer = this::judge;
        vendors.forEach(one -> change(one, "acct_" + one.id));
        vendors.forEach(this::sell);
        int upgrade = random.nextInt(STEPS);
        for (step = 0; step < STEPS; step++) {
            shop.node.format = step == upgrade ? FormatFeature.NEWEST : shop.node.format;
            actOn(any(purchases).orElseThrow());
            actOn(any(vendors).orElseThrow());
            market.work(Duration.ofSeconds(random.nextInt(20) == 0 ? 50_000 : 2), random.nextInt(3));
        }

        settle();
        check();
    }

    private void actOn(Vendor vendor) {
        switch (random.nextInt(16)) {
            case 0, 1 ->
                change(
                        vendor,
                        List.of("", StripeModel.CLOSED, "acct_a", "acct_b", "acct_c")
                                .get(random.nextInt(5)));
            case 2 -> {
                String interval = List.of("manual", "delivery", "daily").get(random.nextInt(3));
                vendor.delayDays = interval.equals("manual") ? 0 : random.nextInt(3);
                market.schedule(vendor.id, interval, vendor.delayDays);
            }
            case 3 -> market.lackFunds();
            case 4 -> market.refusal = Optional.empty();
            case 5 -> market.network = List.of(Marketplace.Network.values()).get(random.nextInt(3));
            case 6 -> market.network = Marketplace.Network.SOUND;
            case 7 ->
                any(openPayouts())
                        .filter(id -> isUpgraded() && market.cancel(id).contains("FAILED"))
                        .ifPresent(cancelled::add);
            case 8 ->
                any(market.transfers())
                        .filter(one -> isUpgraded() && sent(one) > 0)
                        .ifPresent(one -> {
                            market.reverse(one, Math.min(sent(one), 700));
                            market.learn();
                        });
            case 9 -> {
                shop.node.pass(1_000_000_000L);
                shop.node.kill();
                kills++;
            }
            case 10 -> sell(vendor);
            default ->
                market.payOut(
                        "out-" + step,
                        vendor.id,
                        Math.max(1, (earned(vendor) - sent(vendor)) / (1 + random.nextInt(2))));
        }
    }

    private void actOn(Purchase one) {
        int dice = random.nextInt(12);
        long amount = (one.kept() + one.owed()) / (1 + random.nextInt(4));
        if (one.intent.get("status").equals("processing") && dice < 6) {
            market.stripe.advance(one.intent, dice > 0);
            market.learn();
        } else if (dice < 4 || !one.isPaid()) {
            deliver(one);
        } else if (one.disputed > 0) {
            decideDispute(one);
        } else if (dice < 7 && amount > 0) {
            refund(one, amount, dice == 6);
        } else if (dice == 7 && amount > 0) {
            Map<String, Object> dispute =
                    Map.of("payment_intent", one.intent.get("id"), "status", "needs_response", "amount", amount);
            market.stripe.enter("dispute", market.stripe.create("dispute", dispute), -1, 0);
            one.disputed = amount;
            market.learn();
        } else if (dice < 10) {
            any(objects("refund", one, "succeeded")).ifPresent(refund -> fail(one, refund, dice == 8));
        } else if (isUpgraded()) {
            assertHas(shop.endDebt(one.id, dice == 10 ? "waived" : "settled"), "'owed':'0.00','unassigned'");
            one.promised -= dice == 10 ? one.owed() : 0;
            one.byHand += one.owed();
        }
    }

    private void change(Vendor vendor, String account) {
        vendor.account = account;
        vendor.percent = random.nextInt(30);
        market.seller(vendor.id, vendor.percent, account);
    }

    private void sell(Vendor vendor) {
        Purchase one = new Purchase();
        one.id = "p-" + purchases.size();
        one.vendor = vendor;
        one.percent = vendor.percent;
        one.price = 1_000L + random.nextInt(9_000);
        one.intent = market.debit(one.id, vendor.id, one.price);
        purchases.add(one);
    }

    /** Format 4 lets a payout on request take delayed money. */
    private void deliver(Purchase one) {
        assertHas(market.deliver(one.id), one.isPaid() ? "'fee'" : "payment-not-paid");
        if (one.isPaid() && one.payableNanos == Long.MAX_VALUE) {
            int days = isUpgraded() ? one.vendor.delayDays : 0;
            one.payableNanos = days == 0 ? 0 : (shop.node.nowNanos() / DAY + days + 1) * DAY;
        }
    }

    private void refund(Purchase one, long amount, boolean isInDashboard) {
        long promise = Math.max(0, amount - one.owed());
        one.promised += promise;
        one.byCard += amount;

        String id = "r-" + step;
        if (isInDashboard) {
            id = market.stripe
                    .refund(Map.of("payment_intent", one.intent.get("id"), "amount", amount))
                    .members()
                    .text("id")
                    .orElseThrow();
            market.learn();
        } else {
            assertHas(shop.refund(one.id, one.id, id, Shop.DOLLAR.format(amount)), "PENDING");
        }
        if (isUpgraded()) {
            promises.put(id, promise);
        }
    }

    /** Format 4 kept no promises, so after the upgrade only a payment's single refund is known to be one in full. */
    private void fail(Purchase one, Map<String, Object> refund, boolean mayCancel) {
        long amount = (Long) refund.get("amount");
        Object id = refund.getOrDefault("metadata[refund_id]", refund.get("id"));
        boolean isSingle = market.stripe
                        .find("refund", "payment_intent", one.intent.get("id"))
                        .size()
                == 1;
        boolean isCancelled = mayCancel && (!isUpgraded() || isSingle || promises.containsKey(id));
        one.byCard -= amount;
        one.promised -= isCancelled && isUpgraded() ? promises.getOrDefault(id, amount) : 0;
        market.failRefund(refund, isCancelled);
        market.learn();
    }

    private void decideDispute(Purchase one) {
        for (Map<String, Object> dispute : objects("dispute", one, "needs_response")) {
            boolean isWon = random.nextInt(4) > 0;
            market.stripe.advance(dispute, isWon);
            one.disputed = isWon ? 0 : one.disputed;
            market.learn();
        }
    }

    private void judge(Map<String, Object> transfer) {
        Vendor vendor = vendors.get(transfer.get("metadata[seller_id]").equals("s0") ? 0 : 1);
        assertEquals(vendor.account, transfer.get("destination"), "a transfer goes to a replaced account");
        assertTrue(sent(vendor) <= earned(vendor), "a transfer exceeds what its seller is entitled to");
    }

    /** Ends the faults, repeats the stuck requests, and lets schedules pay out the rest. */
    private void settle() {
        market.network = Marketplace.Network.SOUND;
        market.refusal = Optional.empty();
        market.stripe.recover(() -> true);
        market.learn();
        purchases.forEach(one -> one.disputed = objects("dispute", one, "lost").isEmpty() ? 0 : one.disputed);
        purchases.forEach(this::deliver);
        for (Vendor vendor : vendors) {
            change(vendor, "acct_last");
            market.schedule(vendor.id, "daily", 0);
        }

        for (int round = 0; round < 4; round++) {
            market.work(Duration.ofDays(4), 1);
            var stuck = (ListStuck.Stuck)
                    ((Answer.Accepted) new Requests<>(shop.node, shop.node.payments).call("GET /v1/payments/stuck"))
                            .document();
            stuck.refunds()
                    .forEach(one -> shop.refund(
                            one.paymentId(),
                            one.orderId(),
                            one.id().refundId(),
                            one.money().amount()));
            stuck.payouts().forEach(one -> shop.submit(new PayoutCommand.ResumeTransfer(one.id())));
            market.work(Duration.ofSeconds(5), 6);
        }
    }

    private void check() {
        for (Vendor vendor : vendors) {
            assertTrue(sent(vendor) >= earned(vendor), "a seller lacks what it is entitled to");
            assertHas(
                    shop.call("GET /v1/sellers/{seller_id}/balance", "seller_id", vendor.id),
                    "'pending':'0.00','payable':'" + Shop.DOLLAR.format(earned(vendor) - sent(vendor)) + "'",
                    "'paid_out':'" + Shop.DOLLAR.format(sent(vendor)) + "'");
        }
        for (Purchase one : purchases) {
            assertEquals(
                    one.isPaid() ? one.price - one.byCard - one.disputed : 0,
                    market.stripe.kept(one.id),
                    "a buyer lacks what it is entitled to");
        }

        assertEquals(
                List.of(
                        sum(Purchase::owed),
                        sum(Purchase::fee),
                        sum(one -> one.byHand),
                        0L,
                        -market.stripe.total("", "amount")),
                Stream.of("owed", "fees", "differences", "unallocated", "provider")
                        .map(name -> shop.node.posted(name + ":USD"))
                        .toList(),
                "an account lacks what it is entitled to");
        assertTrue(
                market.transfers().stream().noneMatch(one -> cancelled.contains(one.get("metadata[payout_id]"))),
                "a cancelled payout was paid");
        assertHas(shop.call("GET /v1/payments/stuck"), "'refunds':[],'payouts':[]", "'schedules':[]");
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    private boolean isUpgraded() {
        return shop.node.format >= 5;
    }

    private List<String> openPayouts() {
        return shop.committed()
                .stuck
                .payouts
                .all()
                .map(one -> one.id().payoutId())
                .sorted()
                .toList();
    }

    private List<Map<String, Object>> objects(String kind, Purchase of, String status) {
        return market.stripe.find(kind, "payment_intent", of.intent.get("id")).stream()
                .filter(one -> one.get("status").equals(status))
                .toList();
    }

    private long earned(Vendor vendor) {
        return sum(one -> one.vendor.id.equals(vendor.id) && one.payableNanos <= shop.node.nowNanos()
                ? one.kept() - one.fee()
                : 0);
    }

    private long sent(Vendor vendor) {
        return market.stripe.find("transfer", "metadata[seller_id]", vendor.id).stream()
                .mapToLong(this::sent)
                .sum();
    }

    private long sent(Map<String, Object> transfer) {
        return (Long) transfer.get("amount") - market.stripe.sum("transfer", transfer.get("id"));
    }

    private long sum(ToLongFunction<Purchase> part) {
        return purchases.stream().mapToLong(part).sum();
    }

    private <T> Optional<T> any(List<T> items) {
        return items.isEmpty() ? Optional.empty() : Optional.of(items.get(random.nextInt(items.size())));
    }
}
