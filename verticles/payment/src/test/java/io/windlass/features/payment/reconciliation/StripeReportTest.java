package io.windlass.features.payment.reconciliation;

import static io.windlass.features.payment.Shop.assertHas;

import io.windlass.features.payment.Shop;
import io.windlass.features.payment.StripeModel;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Stripe's itemized balance report against a payment of 30 dollars with a refund of 10. */
class StripeReportTest {
    private static final String HEADING =
            "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,"
                    + "source_id,customer_facing_amount,customer_facing_currency,"
                    + "payment_metadata[payment_id],refund_metadata[refund_id]\n";
    private static final String CHARGE = row("30.00", "charge", "ch_1", "p-1", "");
    private static final String REFUND = row("-10.00", "refund", "re_1", "p-1", "r-1");

    private final Shop shop = new Shop(Shop.STRIPE);

    @BeforeEach
    void sellAndRefund() {
        shop.open("p-1", "o-1");
        shop.answer(
                "session", StripeModel.ok(Map.of("id", "cs_1", "payment_status", "paid", "payment_intent", "pi_1")));
        shop.refund("p-1", "o-1", "r-1", "10.00");
    }

    private static String row(String gross, String category, String source, String payment, String refund) {
        return String.join(
                        ",",
                        "txn_1,2027-01-15 08:01:00,usd",
                        gross,
                        "0.00",
                        gross,
                        category,
                        source,
                        ",",
                        payment,
                        refund)
                + "\n";
    }

    private String upload(String file) {
        return shop.page("POST /v1/reconciliations", Map.of(), file);
    }

    private String mismatches(String rows, int count) {
        String answer = upload(HEADING + rows);
        assertHas(answer, "'mismatches':" + count);
        return shop.page(
                "GET /v1/reconciliations/{reconciliation_id}/mismatches", Map.of(), "", answer.split("\"", -1)[3]);
    }

    @Test
    void feesReservesAndTransfersAreSkipped() {
        mismatches(
                CHARGE
                        + REFUND
                        + row("-0.08", "fee", "", "", "")
                        + row("-3.00", "risk_reserved_funds", "", "p-1", "")
                        + row("-20.00", "transfer", "tr_1", "", "")
                        + row("50.00", "topup", "tu_1", "", ""),
                0);
    }

    @Test
    void convertedAmountsAreComparedInTheBuyersCurrency() {
        mismatches("""
                txn_1,,eur,27.61,1.15,26.46,charge,ch_1,30.00,usd,p-1,
                txn_2,,eur,-9.22,0.00,-9.22,refund,re_1,-10.00,usd,p-1,r-1
                """, 0);
    }

    @Test
    void aRefundThatFailedLaterIsAMismatchUnlessItWasMadeAgain() {
        String failure = row("10.00", "refund_failure", "re_1", "p-1", "r-1");

        assertHas(mismatches(CHARGE + failure + REFUND, 1), "'kind':'status','reference':'r-1'");
        mismatches(CHARGE + REFUND + failure + REFUND, 0);
    }

    @Test
    void aDebitThatFailedIsNoRefund() {
        mismatches(
                CHARGE
                        + REFUND
                        + row("5.00", "charge", "py_2", "p-2", "")
                        + row("-5.00", "charge_failure", "pyr_2", "p-2", ""),
                0);
    }

    @Test
    void disputesAndEntriesMadeAtStripeAreMissingHere() {
        assertHas(
                mismatches(
                        CHARGE
                                + REFUND
                                + row("-20.00", "dispute", "du_1", "p-1", "")
                                + row("20.00", "dispute_reversal", "du_1", "p-1", "")
                                + row("7.00", "charge", "ch_9", "", "")
                                + row("-2.00", "refund", "re_9", "p-1", ""),
                        4),
                "'missing-here','reference':'dispute p-1'",
                "'missing-here','reference':'dispute_reversal p-1'",
                "'missing-here','reference':'ch_9'",
                "'missing-here','reference':'re_9'");
    }

    @Test
    void theDashboardsBalanceHistoryIsRead() {
        assertHas(
                upload("id,Type,Source,Amount,Fee,Net,Currency,Available On (UTC),"
                        + "payment_id (metadata),refund_id (metadata)\n"
                        + "txn_1,charge,ch_1,30.00,1.17,28.83,usd,,p-1,\n"
                        + "txn_2,refund,re_1,-10.00,0.00,-10.00,usd,,,r-1\n"),
                "'matched':2,'mismatches':0");
    }

    @Test
    void aReportWithoutOurIdsIsRefusedWithTheColumnsToAdd() {
        assertHas(
                upload("balance_transaction_id,currency,gross,reporting_category\n" + "txn_1,usd,30,charge"),
                "unreadable-file",
                "payment_metadata[payment_id]");
        assertHas(
                upload("id,Type,Source,Amount,Available On (UTC)\ntxn_1,charge,ch_1,30.00,"),
                "payment_metadata[payment_id]");
    }
}
