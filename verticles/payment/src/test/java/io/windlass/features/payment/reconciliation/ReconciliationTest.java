package io.windlass.features.payment.reconciliation;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.features.payment.Requests;
import io.windlass.features.payment.Shop;
import io.windlass.features.payment.StripeModel;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.refunds.RefundOrder;
import io.windlass.features.payment.settlement.Mismatch;
import io.windlass.features.payment.settlement.Reconciliation;
import io.windlass.features.payment.settlement.UtcDay;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.NodeCall;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.contract.Members;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReconciliationTest {
    private static final String MISMATCHES = "/v1/reconciliations/{reconciliation_id}/mismatches";
    private static final String HEADING = "type,reference,amount,currency,status\n";
    private Shop shop = new Shop(PaymentSettings.Stripe.NONE);

    private String upload(String file) {
        return shop.page("POST /v1/reconciliations", Map.of(), file);
    }

    private static String id(String answer) {
        return answer.split("\"", -1)[3];
    }

    private String correct(String answer, int number) {
        String result = shop.page(
                "POST " + MISMATCHES + "/{mismatch_id}/resolve",
                Map.of("action", "correct", "reason", "checked"),
                "",
                id(answer),
                Integer.toString(number));
        shop.book();
        return result;
    }

    /** Gives runs the time for their steps, and serves their audits. */
    private void work() {
        for (int i = 0; i < 10; i++) {
            for (Effect<Payments> effect : shop.pass(Duration.ofSeconds(1))) {
                if (effect.id().startsWith("proof")) {
                    shop.submit(effect.then().apply(StripeModel.ok(Map.of("available", List.of(), "data", List.of()))));
                } else if (effect.id().startsWith("audit")) {
                    int offset = ((NodeCall) effect.call()).endpoint().endsWith("?offset=100") ? 100 : 0;
                    Answer.Accepted audit = (Answer.Accepted) shop.node.survey(new LedgerAudit(0, offset));
                    shop.submit(effect.then().apply(StripeModel.ok(Members.of(audit.document()))));
                }
            }
        }
    }

    @Test
    void aDifferenceInTwoUploadsIsBookedOnce() {
        shop.sell("p-1", "o-1");
        String first = upload(HEADING + "charge,p-1,31.00,USD");
        String second = upload(HEADING + "charge,p-1,31.00,USD");
        correct(first, 1);
        correct(second, 1);
        assertEquals(-3_100, shop.node.posted("provider:USD"));
        correct(upload(HEADING + "charge,p-1,32.00,USD"), 1);
        assertEquals(-3_200, shop.node.posted("provider:USD"));
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    @Test
    void aPaymentThatSucceedsAfterTheUploadIsNotBookedAgain() {
        shop.open("p-1", "o-1");
        String early = upload(HEADING + "charge,p-1,30.00,USD");
        shop.sell("p-1", "o-1");
        assertHas(correct(early, 1), "DONE");
        assertEquals(-3_000, shop.node.posted("provider:USD"));
    }

    @Test
    void aCorrectionBooksAPaymentThatOnlyTheFileReports() {
        shop.open("p-1", "o-1");
        correct(upload(HEADING + "charge,p-1,29.00,USD"), 1);
        assertHas(shop.show("p-1"), "SUCCEEDED");
        assertEquals(-2_900, shop.node.posted("provider:USD"));
    }

    @Test
    void aChargeAndARefundWithOneIdAreCorrectedApart() {
        shop.sell("1", "o-1");
        shop.refund("1", "o-1", "1", "10.00");
        String empty = upload(HEADING);
        correct(empty, 1);
        correct(empty, 2);
        assertEquals(0, shop.node.posted("provider:USD"));
    }

    @Test
    void amountsInDifferentCurrenciesAreNotSubtracted() {
        shop.sell("p-1", "o-1");
        String answer = upload(HEADING + "charge,p-1,31.00,EUR\ncharge,p-9,5.00,EUR");
        assertHas(correct(answer, 1), "currency-mismatch");
        correct(answer, 2);
        assertEquals(500, shop.node.posted("differences:EUR"));
    }

    @Test
    void sumsFeesAndFailedAttemptsAreNoMismatches() {
        shop.sell("p\"1", "o-1");
        shop.sell("-2", "o-2");
        assertHas(
                upload(HEADING
                        + "charge,p\"1,30,USD,declined\ncharge,p\"1,30.0000,USD\n"
                        + HEADING
                        + "charge,'-2,30,USD\nfee,f-1,-1,USD\n,Total,59,USD"),
                "'lines':3,'matched':3,'mismatches':0");
    }

    @Test
    void anUnreadableRowIsNamed() {
        for (String row : List.of("p-1,,USD", "p-1,3.0E+1,USD", "p-1,30,DOLLAR", "p".repeat(70_000) + ",30,USD")) {
            assertHas(upload("reference,amount,currency\r\n" + row), "unreadable-file", "row 2");
        }
    }

    @Test
    void aRunFindsAForeignTransferAndCorrectsItOnce() {
        shop = Shop.inFormat(5, PaymentSettings.Stripe.NONE);
        shop.sell("p-1", "o-1");
        shop.book();
        new Requests<>(shop.node, shop.node.wallet)
                .call(
                        "POST /v1/transfers",
                        "transaction_id",
                        "t-1",
                        "from_account",
                        "payments:pending:s1",
                        "to_account",
                        "payments:differences:USD",
                        "amount",
                        "4",
                        "currency",
                        "USD");
        String first = shop.call("POST /v1/reconciliations/run");
        String second = shop.call("POST /v1/reconciliations/run");
        work();

        assertHas(
                shop.page("GET " + MISMATCHES, Map.of(), "", id(first)),
                "'kind':'ledger'",
                "'ours':'30.00 USD','theirs':'26.00 USD'");
        correct(first, 1);
        assertHas(correct(second, 1), "mismatch-outdated");
        assertEquals(3_000, shop.node.posted("pending:s1"));
    }

    @Test
    void eachNightIsReconciledOnceEvenAfterAnOutage() {
        shop = new Shop(PaymentSettings.Stripe.NONE, Optional.of(LocalTime.of(2, 0)));
        shop.sell("p-1", "o-1");
        for (int i = 0; i < 1_100; i++) {
            shop.submit(new RefundOrder(new Refund.Id(0, "r" + i), "p-1", "o-1", "0.01"));
        }
        shop.pass(Duration.ofHours(17));
        work();
        assertFalse(shop.call("GET /v1/reconciliations").contains("2027-01-15"));

        shop.pass(Duration.ofHours(26));
        work();
        assertHas(
                shop.call("GET /v1/reconciliations"),
                "'lines':1101,'matched':1101,'mismatches':0,'date':'2027-01-15'",
                "'date':'2027-01-16','stage':'finished'");
        assertEquals(3, shop.committed().reconciliations.all.count());
    }

    private String upload(String date, String rows) {
        return shop.page("POST /v1/reconciliations", Map.of("date", date), HEADING + rows);
    }

    private void accept(String answer, int number) {
        shop.page(
                "POST " + MISMATCHES + "/{mismatch_id}/resolve",
                Map.of("action", "accept", "reason", "known"),
                "",
                id(answer),
                Integer.toString(number));
    }

    private HttpCall list(List<Map<String, Object>> entries) {
        shop.pass(Duration.ofMinutes(5));
        return shop.answer("feed", StripeModel.ok(Map.of("data", entries)));
    }

    private void session(String paid) {
        shop.answer(
                "session",
                StripeModel.ok(
                        Map.of("id", "cs_1", "status", "complete", "payment_status", paid, "payment_intent", "pi_1")));
    }

    @Test
    void aDebitMatchesOnTheDayOfItsStartOnlyAndIsReadOnce() {
        shop = new Shop(Shop.STRIPE);
        shop.open("p-1", "o-1");
        session("unpaid");
        list(List.of(Map.of(
                "id",
                "txn_1",
                "type",
                "payment",
                "amount",
                3_000L,
                "currency",
                "usd",
                "created",
                1_800_000_900L,
                "source",
                Map.of("id", "py_1", "payment_intent", "pi_1", "amount", 3_000L))));
        shop.book();
        assertEquals(-3_000, shop.node.posted("provider:USD"));
        assertHas(upload("2027-01-15", "charge,p-1,30.00,USD"), "'matched':1,'mismatches':0");
        shop.pass(Duration.ofDays(1));
        session("paid");
        assertHas(list(List.of()).url(), "=1800000600");
        shop.book();
        work();
        assertEquals(-3_000, shop.node.posted("provider:USD"));
        assertHas(
                shop.call("GET /v1/reconciliations", "limit", "1"),
                "nightly",
                "'lines':1,'matched':1,'mismatches':0,'date':'2027-01-15','stage':'finished'");
        assertHas(upload("2027-01-16", ""), "'mismatches':0");
        assertHas(upload("2027-01-16", "charge,p-1,30.00,USD"), "'matched':0,'mismatches':1");
    }

    @Test
    void aRunReportsOpenEntriesAndChargesThatStripeLacks() {
        shop = new Shop(Shop.STRIPE);
        shop.open("p-1", "o-1");
        session("paid");
        shop.book();
        String run = shop.call("POST /v1/reconciliations/run");
        list(List.of(Map.of("id", "txn_1", "type", "adjustment", "amount", 5L, "currency", "usd")));
        work();
        assertHas(
                shop.page("GET " + MISMATCHES, Map.of(), "", id(run)),
                "'open','reference':'txn_1'",
                "'missing-there','reference':'p-1'");
        assertHas(correct(run, 1), "entry-open");
        correct(run, 2);
        shop.assertLogged(BookEvent.MismatchReferred.class);
        shop.answer("session", StripeModel.ok(Map.of("status", "succeeded")));
        assertHas(shop.show("p-1"), "'status':'SUCCEEDED'");
        correct(upload(HEADING), 1);
        shop.answer("session", StripeModel.ok(Map.of("status", "canceled")));
        assertHas(shop.show("p-1"), "'status':'FAILED'");
    }

    @Test
    void aFileFailsARefundOnlyIfStripeAgrees() {
        shop = new Shop(Shop.STRIPE);
        shop.open("p-1", "o-1");
        session("paid");
        shop.refund("p-1", "o-1", "r-1", "10.00");
        shop.answer("refund", StripeModel.ok(Map.of("id", "re_1")));
        for (String status : List.of("succeeded", "failed")) {
            correct(upload(HEADING + "charge,p-1,30.00,USD"), 1);
            shop.answer("refund", StripeModel.ok(Map.of("data", List.of(Map.of("id", "re_1", "status", status)))));
            assertHas(shop.call("GET /v1/refunds"), status.toUpperCase(Locale.ROOT));
            assertEquals(0, shop.committed().refunding.count());
        }
    }

    @Test
    void noMismatchIsCutOffAndAnAcceptedOneStaysAway() {
        String rows = IntStream.rangeClosed(1, 1_001)
                .mapToObj(i -> "charge,x" + i + ",1.00,USD\n")
                .collect(Collectors.joining());
        String first = upload("2027-01-15", rows);
        assertHas(shop.page("GET " + MISMATCHES, Map.of("after", "1000"), "", id(first)), "'x1001'");
        accept(first, 1_001);
        shop.assertLogged(BookEvent.MismatchesAdded.class);
        shop.assertLogged(BookEvent.MismatchAccepted.class);
        assertHas(upload("2027-01-15", rows), "'mismatches':1000");
        assertHas(upload("2027-01-15", "charge,x1001,2.00,USD"), "'mismatches':1,");
    }

    @Test
    void aRunTakesAllPagesOfTheAudit() {
        shop = Shop.inFormat(5, PaymentSettings.Stripe.NONE);
        for (int i = 0; i < 51; i++) {
            shop.call("PUT /v1/sellers/{seller_id}", "seller_id", "t" + i, "name", "T", "currency", "USD");
            shop.book();
            new Requests<>(shop.node, shop.node.wallet)
                    .call(
                            "POST /v1/transfers",
                            "transaction_id",
                            "t-" + i,
                            "from_account",
                            "payments:pending:t" + i,
                            "to_account",
                            "payments:payable:t" + i,
                            "amount",
                            "4",
                            "currency",
                            "USD");
        }
        String run = shop.call("POST /v1/reconciliations/run");
        work();
        accept(run, 1);
        accept(run, 102);
        shop.call("POST /v1/reconciliations/run");
        work();
        assertHas(shop.call("GET /v1/reconciliations"), "'mismatches':102", "'mismatches':100");
    }

    @Test
    void aMismatchThatWasAcceptedByMistakeCanBeCorrected() {
        shop.sell("p-1", "o-1");
        String file = upload(HEADING + "charge,p-1,29.00,USD");
        accept(file, 1);

        assertHas(correct(file, 1), "correct: checked");
        accept(file, 1);
        assertHas(correct(file, 1), "correct: checked");
        assertEquals(-2_900, shop.node.posted("provider:USD"));
    }

    @Test
    void anUploadIsNotFinishedWhileMismatchesAreMissing() {
        List<Mismatch> one = List.of(Mismatch.found(
                Mismatch.Kind.MISSING_HERE,
                "x",
                "",
                "1.00 USD",
                100,
                shop.committed().currencies(0).get(0)));
        shop.submit(new BookCommand.Reconcile(0, new UtcDay(1), new Reconciliation.Counts(2, 0, 2), one, "sandbox"));
        assertHas(shop.call("GET /v1/reconciliations"), "'stage':'provider'");

        Reconciliation.Id id = shop.committed()
                .reconciliations
                .byTenant
                .descending(0, Long.MAX_VALUE, 1)
                .get(0)
                .id();
        shop.submit(new BookCommand.AddMismatches(id, 1, one));
        assertHas(shop.call("GET /v1/reconciliations"), "'stage':'finished'");
    }
}
