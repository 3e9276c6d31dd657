package io.windlass.features.payment.sandbox;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.Shop;
import io.windlass.features.payment.StripeModel;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.field.FieldType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The provider says no after a payment of 30 dollars was delivered, with a fee of a tenth. */
class LaterFaultsTest {
    private final Shop shop = new Shop(PaymentSettings.Stripe.NONE);

    @BeforeEach
    void deliver() {
        shop.sell("p-1", "o-1");
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-1");
    }

    @AfterEach
    void theLedgerAgrees() {
        shop.book();
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    private String payOut() {
        return shop.call("POST /v1/payouts", "payout_id", "out-1", "seller_id", "s1", "amount", "27.00");
    }

    private String upload(String file, Map<String, String> options) {
        return shop.page("POST /v1/reconciliations", options, file);
    }

    @Test
    void aRefundIsAnnouncedWhenItSucceedsAndOwedWhenItFails() {
        shop.simulate("refunds_wait");
        assertHas(shop.refund("p-1", "o-1", "r-1", "10.00"), "PENDING");
        assertFalse(shop.announced().contains("payment.refunded"));
        shop.pass(Duration.ofHours(25));
        assertHas(shop.announced(), "payment.refunded", "'refund_id':'r-1','order_id':'o-1'");
        assertHas(shop.simulate("refund_fails", "refund_id", "r-1"), "'refunded':'0.00','refunds_failed':'10.00'");
        assertHas(shop.announced(), "refund.failed");
        assertHas(shop.balance(), "'payable':'18.00'");
        assertHas(shop.call("GET /v1/refunds", "status", "FAILED"), "r-1");
    }

    @Test
    void disputedMoneyIsNeitherRefundedNorPaidOut() {
        assertHas(shop.simulate("dispute_opens", "fee", "15.00"), "DISPUTED");
        assertHas(shop.refund("p-1", "o-1", "r-1", "1.00"), "payment-disputed");
        assertHas(payOut(), "insufficient-balance");
        assertHas(shop.call("GET /v1/disputes"), "'status':'OPEN'", "'fee':'15.00'");
        assertHas(shop.simulate("dispute_lost"), "CHARGED_BACK");
        shop.simulate("dispute_won");
        assertHas(shop.announced(), "dispute.opened", "dispute.lost", "dispute.won");
        assertHas(
                shop.call("GET /v1/sellers/{seller_id}/statement", "seller_id", "s1"),
                "'fee':'3.00','pending':'0.00','payable':'27.00'");
    }

    @Test
    void aPayoutStopsForAChargebackWhoseWebhookWasLost() {
        shop.simulate("dispute_opens", "webhook_lost", true);
        assertHas(payOut(), "CREATED");
        shop.book();
        List.of(3, 10, 1).forEach(seconds -> shop.pass(Duration.ofSeconds(seconds)));
        assertHas(shop.call("GET /v1/payouts"), "FAILED", "taken the money back");
    }

    @Test
    void aCorrectionChangesThePaymentAndTheSeller() {
        String file = "reference,amount\np-1,20.00";
        shop.page(
                "POST /v1/reconciliations/{reconciliation_id}/mismatches/{mismatch_id}/resolve",
                Map.of("action", "correct", "reason", "checked"),
                "",
                upload(file, Map.of()).split("\"", -1)[3],
                "1");
        assertHas(shop.show("p-1"), "'correction':'-10.00'");
        assertHas(shop.balance(), "'payable':'18.00'");
        assertHas(upload(file, Map.of()), "'mismatches':0");
    }

    @Test
    void aFileIsReadOnlyAsFarAsItIsUnderstood() {
        Map.of(
                        "reference,amount,status\np-1,30,held",
                        "status 'held'",
                        "reference,amount\np-1,30.000",
                        "decimal_mark",
                        "reference,amount\np-1,30,50",
                        "3 cells",
                        "reference,amount,note\np-1,30,\"a\np-2,1,\"b\"",
                        "quote",
                        "reference,amount\np-1,30 EUR",
                        "\"mismatches\":1",
                        "reference,amount,payment_state\np-1,30,failed",
                        "looks like a status",
                        "reference,amount,currency\np-1,30,",
                        "currency is empty",
                        "reference,amount,amount\np-1,30,31",
                        "two columns",
                        "reference,net\np-1,30",
                        "amount_column")
                .forEach((file, part) -> assertTrue(upload(file, Map.of()).contains(part), file));
        assertHas(
                upload(
                        "Ref;Cents;State\np-1;3000;Held",
                        Map.of(
                                "reference_column",
                                "Ref",
                                "amount_column",
                                "Cents",
                                "amount_unit",
                                "minor",
                                "succeeded_statuses",
                                "held")),
                "'matched':1,'mismatches':0");
    }

    @Test
    void moneyOfTheSandboxStaysApartFromATenantsOwnAccount() {
        String account =
                shop.call("PUT /v1/psp/stripe", "secret_key", "sk_live_hidden", "webhook_secret", "whsec_hidden");
        assertFalse((account + shop.node.log()).contains("hidden"));
        shop.pass(Duration.ofSeconds(1));
        assertHas(payOut(), "insufficient-balance");
        assertHas(
                shop.balance(),
                "'payable':'0.00'",
                "'mode':'live'",
                "'accounts':'payments:sandbox:','pending':'0.00','payable':'27.00'");
        shop.open("p-2", "o-2");
        HttpCall call = shop.answer("session", StripeModel.ok(Map.of("id", "cs_2")));
        assertEquals("Bearer sk_live_hidden", call.headers().get("Authorization"));
        Map<String, Object> paid =
                Map.of("id", "cs_2", "payment_status", "paid", "metadata", Map.of("payment_id", "p-2"));
        assertHas(shop.webhook("checkout.session.completed", paid, "whsec_other", "0"), "invalid-signature");
        shop.webhook("checkout.session.completed", paid, "whsec_hidden", "0");
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-2");
        assertHas(payOut(), "seller-has-no-account");
        assertHas(
                shop.call(
                        "POST /v1/payouts", "payout_id", "out-1", "seller_id", "s1", "amount", "27.00", "manual", true),
                "'manual':true");
    }

    @Test
    void aSellerKeepsWhatItsRequestLeavesOut() {
        String put = "PUT /v1/sellers/{seller_id}";
        shop.call(put, "seller_id", "s1", "name", "A", "currency", "USD", "stripe_account", "acct_1");
        shop.call(put, "seller_id", "s1", "name", "B", "currency", "USD");
        assertHas(
                shop.call("GET /v1/sellers"),
                "'name':'B','currency':'USD','fee_percent':'10','stripe_account':'acct_1'");
        assertFalse(shop.call(put, "seller_id", "s1", "name", "B", "currency", "USD", "stripe_account", FieldType.NULL)
                .contains("acct_1"));
    }
}
