package io.windlass.features.payment.reconciliation;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.features.payment.Requests;
import io.windlass.features.payment.Shop;
import io.windlass.features.payment.StripeModel;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.refunds.RefundOrder;
import io.windlass.features.payment.state.Payments;
import io.windlass.features.payment.state.Refund;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.feature.contract.Members;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
                if (effect.id().startsWith("audit")) {
                    Answer.Accepted audit = (Answer.Accepted) shop.node.survey(new LedgerAudit(0));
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
}
