package io.windlass.features.payment.stripe;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.Shop;
import io.windlass.features.payment.StripeModel;
import io.windlass.features.payment.refunds.RefundCommand;
import io.windlass.features.payment.reports.StripeCommand;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.features.payment.state.StripeAnswer;
import io.windlass.features.payment.state.StripeNews;
import io.windlass.features.payment.state.StripeSession;
import io.windlass.features.payment.state.StripeSession.Step;
import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payments whose buyers pay at Stripe, which answers late, refuses, or says nothing. */
class StripePaymentsTest {
    private static final long HOUR = 3_600_000_000_000L;
    private static final StripeNews NOTHING = new StripeNews("", "", "", false, false, false);
    private static final StripeNews OPEN = new StripeNews("cs_1", "http://a", "", false, false, false);
    private static final StripeNews PAID = new StripeNews("cs_1", "", "pi_1", true, false, true);

    private final Shop shop = new Shop(Shop.STRIPE);

    private void news(String payment, StripeNews news) {
        if (session(payment).sessionId().isEmpty()) {
            answer(payment, true, false, OPEN);
        }
        shop.submit(new StripeCommand.NoteSession(Shop.id(payment), StripeCommand.MESSAGE, true, false, news, ""));
    }

    /** Answers what Stripe is asked about a payment now. */
    private void answer(String payment, boolean isAnswered, boolean isRefused, StripeNews news) {
        int attempt = session(payment).retry().attempts();
        shop.submit(new StripeCommand.NoteSession(Shop.id(payment), attempt, isAnswered, isRefused, news, ""));
    }

    private StripeSession session(String payment) {
        return shop.committed().sessions.find(Shop.id(payment)).orElseThrow();
    }

    private String cancel(String payment) {
        return shop.call("POST /v1/payments/{payment_id}/cancel", "payment_id", payment);
    }

    @Test
    void moneyForACancelledPaymentGoesBack() {
        shop.open("p-1", "o-1");
        answer("p-1", true, false, OPEN);
        cancel("p-1");
        shop.open("p-2", "o-1");
        news("p-2", PAID);
        news("p-1", PAID);
        news("p-1", PAID);
        String late = shop.show("p-1");
        assertTrue(late.contains("\"status\":\"CANCELLED\""), late);
        assertTrue(late.contains("\"refunded\":\"30.00\""), late);
        assertTrue(shop.balance().contains("\"pending\":\"30.00\""), shop.balance());
        assertEquals(1, shop.committed().refunding.count());
    }

    @Test
    void thePageOfACancelledPaymentIsEnded() {
        shop.open("p-1", "o-1");
        cancel("p-1");
        answer("p-1", true, false, OPEN);
        assertEquals(Step.EXPIRE, session("p-1").step());
    }

    @Test
    void aSessionThatCannotBeExpiredIsLookedUp() {
        shop.open("p-1", "o-1");
        answer("p-1", true, false, OPEN);
        cancel("p-1");
        assertEquals(Step.EXPIRE, session("p-1").step());
        answer("p-1", false, true, NOTHING);
        assertEquals(Step.WATCH, session("p-1").step());
    }

    @Test
    void anOrderIsFreeWhenStripeHasRefusedItsPage() {
        shop.open("p-1", "o-1");
        answer("p-1", false, true, NOTHING);
        assertTrue(shop.show("p-1").contains("\"status\":\"FAILED\""), shop.show("p-1"));
        assertTrue(shop.open("p-2", "o-1").startsWith("CREATED"));
    }

    @Test
    void amountsAreCountedAsStripeCountsThem() {
        assertEquals("3000", StripeMoney.text(new Denomination(1, "USD", 2), 3_000));
        assertEquals("500", StripeMoney.text(new Denomination(2, "JPY", 0), 500));
        assertEquals("500", StripeMoney.text(new Denomination(3, "ISK", 0), 5));
        assertEquals("70", StripeMoney.text(new Denomination(4, "MGA", 2), 7_000));
    }

    @Test
    void aRefundOfYesterdayIsLookedForBeforeItIsAskedForAgain() {
        shop.open("p-1", "o-1");
        news("p-1", PAID);
        shop.refund("p-1", "o-1", "r-1", "10.00");
        long now = refunding().retry().firstNanos();
        assertEquals("POST", call(now + HOUR).method());
        Effect<Payments> later = refund(now + 24 * HOUR);
        assertEquals("GET", ((HttpCall) later.call()).method());
        CallResult none = CallResult.of(200, new JsonMembers(Map.of("data", List.of(), "has_more", false)));
        shop.submit(later.then().apply(none));
        assertEquals("POST", call(refunding().retry().nextNanos()).method());
        CallResult found = CallResult.of(
                200,
                new JsonMembers(Map.of("data", List.of(Map.of("id", "re_1", "metadata", Map.of("refund_id", "r-1"))))));
        shop.submit(refund(refunding().retry().nextNanos() + 24 * HOUR).then().apply(found));
        assertEquals(0, shop.committed().refunding.count());
    }

    private StripeSession.Refunding refunding() {
        return shop.committed().refunding.find(new Refund.Id(0, "r-1")).orElseThrow();
    }

    private Effect<Payments> refund(long nowNanos) {
        return OptionalParts.effects(shop.feature(), shop.committed(), Deadlines.at(nowNanos)).stream()
                .filter(one -> one.id().startsWith("refund"))
                .findFirst()
                .orElseThrow();
    }

    private HttpCall call(long nowNanos) {
        return (HttpCall) refund(nowNanos).call();
    }

    @Test
    void aRefundThatIsNotMadeIsListedAndAskedForAgain() {
        shop.open("p-1", "o-1");
        news("p-1", PAID);
        shop.refund("p-1", "o-1", "r-1", "10.00");
        while (!refunding().retry().isOver()) {
            shop.submit(new RefundCommand.NoteRefund(
                    new Refund.Id(0, "r-1"), refunding().retry().attempts(), false, "status 400", false));
        }
        String stuck = shop.call("GET /v1/payments/stuck");
        assertTrue(stuck.contains("\"refund_id\":\"r-1\""), stuck);
        assertTrue(stuck.contains("status 400"), stuck);
        String again = shop.refund("p-1", "o-1", "r-1", "10.00");
        assertTrue(again.contains("PENDING"), again);
        assertTrue(shop.call("GET /v1/payments/stuck").contains("\"refunds\":[]"));
    }

    @Test
    void aWebhookOfAnotherSessionPaysNothing() {
        shop.open("p-1", "o-1");
        news("p-1", new StripeNews("cs_staging", "", "pi_9", true, false, true));
        assertHas(shop.show("p-1"), "REQUIRES_ACTION");
    }

    @Test
    void eachFailedRequestShowsItsReasonAndItsRetry() {
        shop.open("p-1", "o-1");
        shop.answer("session", CallResult.of(503, JsonMembers.NONE));
        assertHas(shop.show("p-1"), "'result':'status 503','retry_at':'2027-01-15T08:01:02");
    }

    @Test
    void aDebitIsProcessingUntilItFails() {
        shop.open("p-1", "o-1");
        news("p-1", new StripeNews("cs_1", "", "pi_1", false, false, true));
        assertHas(shop.show("p-1"), "PROCESSING");
        shop.submit(StripeCommand.NoteSession.ofWebhook(
                Shop.id("p-1"), "checkout.session.async_payment_failed", new JsonMembers(Map.of("id", "cs_1"))));
        assertHas(shop.show("p-1"), "FAILED");
    }

    @ParameterizedTest
    @CsvSource({"requires_action, false", "processing, true"})
    void aCompletePageIsADebitOnlyOnceItsIntentIsProcessing(String intent, boolean isDebit) {
        StripeNews news = StripeNews.of(new JsonMembers(
                Map.of("id", "cs_1", "status", "complete", "payment_intent", Map.of("id", "pi_1", "status", intent))));
        shop.open("p-1", "o-1");
        news("p-1", news.unconfirmed());
        assertHas(shop.show("p-1"), "REQUIRES_ACTION");

        answer("p-1", true, false, news);
        assertHas(shop.show("p-1"), isDebit ? "PROCESSING" : "REQUIRES_ACTION");
    }

    @Test
    void aPendingRefundIsLookedUpUntilItSucceeds() {
        shop.open("p-1", "o-1");
        news("p-1", PAID);
        shop.refund("p-1", "o-1", "r-1", "10.00");
        shop.answer("refund", StripeModel.ok(Map.of("id", "re_1", "status", "pending")));
        assertHas(
                shop.call("GET /v1/refunds/{refund_id}", "refund_id", "r-1"),
                "PENDING",
                "pending at Stripe",
                "retry_at");
        Map<String, Object> made = Map.of("id", "re_1", "status", "succeeded", "metadata", Map.of("refund_id", "r-1"));
        assertEquals(
                "GET",
                shop.answer("refund", StripeModel.ok(Map.of("data", List.of(made))))
                        .method());
        assertHas(shop.call("GET /v1/refunds/{refund_id}", "refund_id", "r-1"), "SUCCEEDED");
    }

    @Test
    void anIncompleteListDoesNotProveThatARefundIsMissing() {
        assertFalse(StripeAnswer.ofList(CallResult.of(200, JsonMembers.NONE), "refund_id", "r-1")
                .isAbsent());
        assertFalse(StripeAnswer.ofList(StripeModel.ok(Map.of("has_more", true)), "refund_id", "r-1")
                .isAbsent());
    }

    @Test
    void aRevokedKeyDoesNotFailAPayoutThatMayHaveBeenMade() {
        JsonMembers error = new JsonMembers(Map.of("error", Map.of("type", "invalid_request_error")));
        assertFalse(StripeAnswer.ofCreation(CallResult.of(401, error)).isRefused());
        assertTrue(StripeAnswer.ofCreation(CallResult.of(400, error)).isRefused());
    }

    @Test
    void longIdsMakeKeysThatStripeAccepts() {
        String key = StripeApi.key("refund", 0, "ä".repeat(100) + 1);
        assertTrue(key.length() <= 255);
        assertNotEquals(key, StripeApi.key("refund", 0, "ä".repeat(100) + 2));
    }

    @Test
    void aCancelledPaymentThatMayBeChargedIsNeverGivenUp() {
        shop.open("p-1", "o-1");
        answer("p-1", true, false, OPEN);
        cancel("p-1");
        shop.pass(Duration.ofDays(2));
        shop.answer("session", CallResult.failed("lost"));
        assertHas(shop.call("GET /v1/payments/stuck"), "'p-1','status':'CANCELLED'");
        shop.pass(Duration.ofHours(1));
        shop.answer("session", StripeModel.ok(Map.of("payment_status", "paid")));
        assertHas(shop.show("p-1"), "'refunded':'30.00'");
    }

    @Test
    void theStuckRefundOfALateChargeCanBeRepeated() {
        shop.open("p-1", "o-1", "o-2");
        cancel("p-1");
        String refund = "late-" + (shop.node.log().size() + 2);
        news("p-1", PAID);
        shop.pass(Duration.ofDays(1));
        shop.answer("refund", CallResult.failed("lost"));
        assertHas(shop.call("GET /v1/payments/stuck"), refund, "'order_id':'o-1','amount':'60.00'");
        assertHas(shop.refund("p-1", "o-1", refund, "60.00"), "PENDING");
        shop.answer(
                "refund",
                StripeModel.ok(Map.of("data", List.of(Map.of("id", "re_1", "metadata", Map.of("refund_id", refund))))));
        assertHas(shop.call("GET /v1/payments/stuck"), "'refunds':[]");
    }

    @Test
    void theDebtOfALateChargeCanBeSettledButGoesToNoSeller() {
        shop.open("p-1", "o-1");
        cancel("p-1");
        news("p-1", PAID);
        shop.answer("refund", StripeModel.ok(Map.of("id", "re_1", "status", "failed")));

        assertHas(shop.endDebt("p-1", "waived"), "debt-not-waivable");
        assertHas(shop.endDebt("p-1", "settled"), "'refunded':'30.00'");
        assertHas(shop.call("GET /v1/payments/stuck"), "'refunds':[]", "'debts':[]");
    }
}
