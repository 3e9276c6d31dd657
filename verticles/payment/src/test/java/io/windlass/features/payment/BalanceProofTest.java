package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.api.PaymentTotals;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.reconciliation.RunCommand;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reconciliation runs against the entries and the balance of Stripe. */
class BalanceProofTest {
    private static final String MISMATCHES = "/v1/reconciliations/{reconciliation_id}/mismatches";
    private static final String AGREES = "'mismatches':0,'date':'2027-01-15','stage':'finished'";

    private Shop shop = new Shop(Shop.STRIPE);
    private final StripeModel stripe = new StripeModel(new SplittableRandom(1));
    private Runnable traffic = () -> {};
    private boolean hidesBalance;

    /** Leaves a fee of 0.05 from an hour after the first payment. */
    private void begin() {
        stripe.recover();
        shop.open("p-1", "o-1");
        work(Duration.ofHours(1));
        fee(shop.node.nowNanos(), 5);
        work(Duration.ofHours(1));
    }

    private void fee(long nanos, long amount) {
        stripe.enterAt(nanos, "fee", Map.of("amount", amount));
    }

    private void work(Duration pause) {
        shop.pass(pause);
        for (int second = 0; second < 30; second++) {
            for (Effect<Payments> effect : shop.pass(Duration.ofSeconds(1))) {
                CallResult result =
                        effect.call() instanceof HttpCall call ? serve(call) : StripeModel.ok(Map.of("mismatches", 0L));
                shop.submit(effect.then().apply(result));
            }
            traffic.run();
            shop.book();
        }
    }

    private CallResult serve(HttpCall call) {
        return hidesBalance && call.url().endsWith("/balance")
                ? BalanceEntriesTest.error(403, "permission")
                : stripe.serve(call, shop.node.nowNanos());
    }

    private String reconcile() {
        String id = id(shop.call("POST /v1/reconciliations/run", "date", "2027-01-15"));
        work(Duration.ZERO);
        return shop.call("GET /v1/reconciliations/{reconciliation_id}", "reconciliation_id", id);
    }

    private static String id(String run) {
        return run.split("\"", -1)[3];
    }

    private long alerts() {
        return PaymentTotals.of(shop.committed(), Deadlines.at(shop.node.nowNanos()))
                .get("reconciliations");
    }

    @Test
    void theNightBooksEntriesThatWereListedLateAlsoInFormat4() {
        shop.node.format = 4;
        begin();
        IntStream.range(0, 250).forEach(i -> fee(MoneyPartition.START_NANOS, 1));
        assertHas(reconcile(), AGREES);
        shop.node.format = 5;
        work(Duration.ofHours(1));
        assertEquals(5, shop.node.posted("provider:USD"));

        work(Duration.ofDays(1));
        assertEquals(255, shop.node.posted("provider:USD"));
        assertHas(shop.call("GET /v1/reconciliations", "limit", "1"), "nightly", AGREES);
    }

    @Test
    void anEntryBehindTheCheckpointDiffersUntilItsDayIsReconciled() {
        begin();
        work(Duration.ofDays(1));
        IntStream.range(0, 250).forEach(i -> fee(shop.node.nowNanos(), 1));
        work(Duration.ofDays(4));
        assertEquals(0, alerts());
        fee(MoneyPartition.START_NANOS, 1_500);
        work(Duration.ofDays(1));
        work(Duration.ofMinutes(5));
        assertEquals(1, alerts());

        assertHas(reconcile(), AGREES);
        assertEquals(1_755, shop.node.posted("provider:USD"));
    }

    @Test
    void aNodeThatMissesItsFirstNightCatchesUpOnItsFirstDay() {
        stripe.recover();
        shop.open("p-1", "o-1");
        work(Duration.ofMinutes(5));
        work(Duration.ofDays(3));
        work(Duration.ZERO);
        assertHas(shop.call("GET /v1/reconciliations"), "nightly-2027-01-15");
    }

    @Test
    void theOwnerOfALateEntryIsLookedUp() {
        begin();
        stripe.enterAt(
                MoneyPartition.START_NANOS, "refund", Map.of("id", "re_9", "payment_intent", "pi_9", "amount", 70L));
        assertHas(reconcile(), "'mismatches':0,", "finished");
        assertEquals(-70, shop.node.posted("income:USD"));
    }

    @Test
    void anUnexplainedBalanceAlertsUntilItIsOpenedOrAccepted() {
        begin();
        stripe.unlisted = 1_500;
        assertHas(
                shop.page("GET " + MISMATCHES, Map.of(), "", id(reconcile())),
                "'balance','reference':'payments:provider:USD','ours':'-0.05 USD','theirs':'14.95 USD'");
        assertEquals(1, alerts());
        shop.call("POST /v1/psp/opening-balance", "amount", "15.00", "currency", "USD");
        assertHas(reconcile(), AGREES);

        stripe.unlisted = 1_000;
        for (String action : List.of("correct", "accept")) {
            assertHas(
                    shop.page(
                            "POST " + MISMATCHES + "/{mismatch_id}/resolve",
                            Map.of("action", action, "reason", "known"),
                            "",
                            id(reconcile()),
                            "1"),
                    action + ": known");
        }
        assertHas(reconcile(), AGREES);
        work(Duration.ofDays(2));
        assertEquals(0, alerts());
        assertEquals(-1_495, shop.node.posted("provider:USD"));
    }

    @Test
    void entriesDuringARunNeitherMakeNorHideADifference() {
        begin();
        traffic = () -> IntStream.range(0, 10).forEach(i -> fee(shop.node.nowNanos(), 30 + i));
        assertHas(reconcile(), AGREES);
        stripe.unlisted = 1;
        assertHas(reconcile(), "'mismatches':1,");
    }

    @Test
    void onlyTheHolderLearnsTheBalance() {
        shop = new Shop(new PaymentSettings.Stripe(Shop.STRIPE.url(), "sk_test_1", "whsec_1", 7, 300));
        begin();
        stripe.unlisted = 1_500;
        assertHas(reconcile(), AGREES);
    }

    @Test
    void aRunBooksNoEntryFromBeforeAMove() {
        shop.call("PUT /v1/psp/stripe", "secret_key", "sk_test_a");
        begin();
        shop.call("PUT /v1/psp/stripe", "secret_key", "sk_test_b");
        shop.answer("feed", BalanceEntriesTest.error(404, "resource_missing"));
        fee(MoneyPartition.START_NANOS, 1_500);
        shop.call("POST /v1/psp/opening-balance", "amount", "-15.00", "currency", "USD");
        assertHas(reconcile(), "finished");
        assertEquals(1_505, shop.node.posted("provider:USD"));
    }

    @Test
    void aBalanceThatCannotBeReadForAnHourIsAMismatchWithItsCause() {
        begin();
        hidesBalance = true;
        String id = id(reconcile());
        work(Duration.ofHours(1));
        assertHas(shop.call("GET /v1/reconciliations"), "'lines':1,", "'stage':'finished'");
        assertHas(shop.page("GET " + MISMATCHES, Map.of(), "", id), "/v1/balance: status 403: permission");
        assertEquals(1, alerts());
    }

    @Test
    void theHoursInWhichTheNodeWasDownDoNotEndAProof() {
        begin();
        hidesBalance = true;
        String id = id(shop.call("POST /v1/reconciliations/run", "date", "2027-01-15"));
        work(Duration.ofHours(2));
        hidesBalance = false;
        work(Duration.ofMinutes(1));
        assertHas(shop.call("GET /v1/reconciliations/{reconciliation_id}", "reconciliation_id", id), AGREES);
    }

    @Test
    void anEntryThatIsListedMinutesAfterTheBalanceHasItIsNoMismatch() {
        begin();
        stripe.unlisted = -7;
        work(Duration.ofDays(1));
        stripe.unlisted = 0;
        fee(shop.node.nowNanos(), 7);
        work(Duration.ofMinutes(5));
        assertHas(shop.call("GET /v1/reconciliations", "limit", "1"), "nightly", AGREES);
    }

    @Test
    void everyNightOfALongOutageIsReconciled() {
        begin();
        work(Duration.ofDays(40));
        IntStream.range(0, 4).forEach(turn -> work(Duration.ZERO));

        assertEquals(40, shop.committed().reconciliations.all.count());
        assertHas(shop.call("GET /v1/reconciliations", "limit", "100"), AGREES);
    }

    @Test
    void aLateRunOfAnOldDayAlertsForAWeek() {
        begin();
        stripe.enterAt(shop.node.nowNanos(), "other_adjustment", Map.of("amount", 70L));
        work(Duration.ofDays(10));
        assertEquals(1, alerts());

        work(Duration.ofDays(8));
        assertEquals(0, alerts());
    }

    @Test
    void theNightsGoOnWhenStripeBeginsAfterADayWithoutARun() {
        shop.submit(new RunCommand.StartNight(
                0, new UtcDay(UtcDay.at(shop.node.nowNanos()).number() - 2)));
        begin();
        work(Duration.ofDays(1));

        assertHas(shop.call("GET /v1/reconciliations"), "nightly-2027-01-15");
    }
}
