package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.payouts.PayoutEvent;
import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.reports.EntryEvent;
import io.windlass.features.payment.state.Ledger;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.effect.JsonMembers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The balance transactions of a Stripe account that several tenants share. */
class BalanceEntriesTest {
    private final Shop shop = new Shop(Shop.STRIPE);

    @BeforeEach
    void sell() {
        shop.call(
                "PUT /v1/sellers/{seller_id}",
                "seller_id",
                "s1",
                "name",
                "A",
                "currency",
                "USD",
                "stripe_account",
                "acct_1");
        shop.open("p-1", "o-1");
        HttpCall call = shop.answer("session", StripeModel.ok(Map.of("id", "cs_1")));
        assertHas(call.body(), "payment_intent_data%5Bmetadata%5D%5Btenant%5D=0");
        shop.webhook(
                "checkout.session.completed",
                Map.of(
                        "id",
                        "cs_1",
                        "payment_status",
                        "paid",
                        "payment_intent",
                        "pi_1",
                        "metadata",
                        Map.of("payment_id", "p-1")),
                "whsec_1");
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-1");
    }

    static Map<String, Object> entry(String id, String category, long amount, Map<String, Object> source) {
        return Map.of("id", id, "reporting_category", category, "amount", amount, "currency", "usd", "source", source);
    }

    private void read(List<Map<String, Object>> newestFirst) {
        shop.pass(Duration.ofMinutes(5));
        shop.answer("feed", StripeModel.ok(Map.of("data", newestFirst)));
    }

    private long unallocated() {
        return shop.committed()
                .books
                .totals
                .find(new ProviderTotal.Id(0, Psp.STRIPE_TEST, Ledger.UNALLOCATED + "USD"))
                .map(ProviderTotal::balance)
                .orElse(0L);
    }

    @Test
    void theEntriesOfAnotherTenantAreLeftToIt() {
        Map<String, Object> charge = Map.of(
                "id",
                "ch_2",
                "payment_intent",
                "pi_2",
                "amount",
                900L,
                "metadata",
                Map.of("payment_id", "p-1", "tenant", "3"));
        Map<String, Object> refund = Map.of("id", "re_2", "payment_intent", "pi_2", "amount", 100L);
        Map<String, Object> transfer = Map.of(
                "id", "tr_2", "transfer_group", "payout-" + "a".repeat(32), "metadata", Map.of("payout_id", "out-1"));
        List<Map<String, Object>> page = List.of(
                entry("txn_4", "other_adjustment", 5, Map.of("id", "tu_1")),
                entry("txn_3", "transfer", -700, transfer),
                entry("txn_2", "refund", -100, refund),
                entry("txn_1", "charge", 900, charge));

        read(page);
        assertEquals(5, unallocated());
        assertHas(
                shop.answer("feed", StripeModel.ok(Map.of("data", List.of(charge))))
                        .url(),
                "sessions?payment_intent=pi_2");
        shop.answer("feed", StripeModel.ok(Map.of("data", page)));
        assertEquals(5, unallocated());
        read(List.of(entry("txn_5", "refund", -100, refund)));
        assertEquals(5, unallocated());
    }

    @Test
    void aTransferThatIsReversedInPartsFailsItsPayout() {
        assertHas(
                shop.call("POST /v1/payouts", "payout_id", "out-1", "seller_id", "s1", "amount", "27.00"),
                "PROCESSING");
        shop.book();
        read(List.of());
        shop.pass(Duration.ofSeconds(5));
        HttpCall call = shop.answer("transfer", StripeModel.ok(Map.of("id", "tr_1")));
        Map<String, Object> transfer = Map.of(
                "id",
                "tr_1",
                "transfer_group",
                call.headers().get("Idempotency-Key"),
                "metadata",
                Map.of("payout_id", "out-1"));

        read(List.of(entry("txn_2", "transfer_refund", 1_000, transfer), entry("txn_1", "transfer", -2_700, transfer)));
        assertHas(shop.balance(), "'payable':'10.00','paid_out':'17.00'");
        assertEquals(0, unallocated());
        read(List.of(entry("txn_3", "transfer_reversal", 1_700, Map.of("id", "trr_1", "transfer", "tr_1"))));
        assertHas(shop.answer("feed", StripeModel.ok(transfer)).url(), "/v1/transfers/tr_1");

        assertHas(shop.balance(), "'payable':'27.00','paid_out':'0.00'");
        assertHas(shop.call("GET /v1/payouts"), "FAILED");
        assertEquals(0, unallocated());
        shop.book();
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    @Test
    void topUpsReservesAndTheMinimumBalanceNeedNoAssigning() {
        Map<String, Object> mirror = new HashMap<>(entry("txn_6", "risk_reserved_funds", 20, Map.of()));
        mirror.put("balance_type", "risk_reserved");
        read(List.of(
                mirror,
                entry("txn_5", "risk_reserved_funds", -20, Map.of()),
                entry("txn_4", "connect_reserved_funds", -3, Map.of()),
                entry("txn_3", "payout_minimum_balance_release", 100, Map.of()),
                entry("txn_2", "payout_minimum_balance_hold", -100, Map.of()),
                entry("txn_1", "topup", 500, Map.of())));
        shop.book();
        assertHas(shop.call("GET /v1/psp"), "'open_entries':0");
        assertEquals(477, shop.node.posted("settled:USD"));
    }

    private void payOut() {
        shop.call("POST /v1/payouts", "payout_id", "out-1", "seller_id", "s1", "amount", "27.00");
        shop.book();
    }

    private String payouts() {
        shop.pass(Duration.ofSeconds(5));
        return shop.call("GET /v1/payouts");
    }

    private String assign(String member, Object value) {
        return shop.call("POST /v1/psp/entries/assign", "entry_id", "txn_1", member, value, "reason", "checked");
    }

    static CallResult error(int status, String code) {
        return CallResult.of(
                status, new JsonMembers(Map.of("error", Map.of("type", "invalid_request_error", "code", code))));
    }

    @Test
    void aTransferFromTheDashboardHoldsPayoutsUntilItIsAssigned() {
        payOut();
        read(List.of(entry("txn_1", "transfer", -2_000, Map.of("id", "tr_9", "destination", "acct_1"))));
        assertHas(payouts(), "held by an open entry");
        assertHas(shop.call("GET /v1/psp"), "'open_entries':1");
        assertHas(shop.call("GET /v1/psp/entries", "status", "OPEN"), "'entry_id':'txn_1'", "'amount':'-20.00'");
        assertHas(assign("seller_id", "s9"), "seller-not-found");
        assertHas(assign("seller_id", "s1"), "ASSIGNED");
        assertHas(assign("seller_id", "s1"), "ASSIGNED");
        assertHas(assign("accept", true), "entry-not-open");
        assertHas(payouts(), "FAILED", "'payout_id':'tr_9'");
        assertHas(shop.balance(), "'payable':'7.00','paid_out':'20.00'");
        assertEquals(0, unallocated());
    }

    @Test
    void anOrderBearsTheEntryThatIsAssignedToIt() {
        read(List.of(entry("txn_1", "other_adjustment", -1_000, Map.of())));
        assertHas(assign("order_id", "o-1"), "ASSIGNED");
        shop.assertLogged(EntryEvent.EntryAssigned.class);
        assertHas(shop.balance(), "'payable':'18.00'");
        shop.book();
        assertEquals(-2_000, shop.node.posted("provider:USD"));
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    @Test
    void aPayoutWaitsWhileTheKeyMayNotReadTheEntries() {
        payOut();
        shop.answer("feed", error(403, "permission"));
        assertHas(payouts(), "PROCESSING", "balance transactions: status 403");
    }

    @Test
    void anEarlyPayoutIsSentAgainUnderANewKey() {
        payOut();
        read(List.of());
        payouts();
        HttpCall first = shop.answer("transfer", error(400, "balance_insufficient"));
        assertHas(payouts(), "PROCESSING", "balance_insufficient");
        shop.assertLogged(PayoutEvent.PayoutDeferred.class);
        shop.pass(Duration.ofHours(1));
        HttpCall second = shop.answer("transfer", StripeModel.ok(Map.of("id", "tr_1")));
        assertEquals(
                first.headers().get("Idempotency-Key") + "-1", second.headers().get("Idempotency-Key"));
        assertHas(payouts(), "PAID");
    }

    @Test
    void aRepeatedPayoutResumesATransferThatWasGivenUp() {
        payOut();
        read(List.of());
        payouts();
        shop.answer("transfer", CallResult.failed("lost"));
        shop.pass(Duration.ofHours(21));
        shop.answer("transfer", CallResult.failed("lost"));
        assertHas(payouts(), "PROCESSING");
        payOut();
        shop.assertLogged(PayoutEvent.TransferResumed.class);
        // Stripe may have forgotten the idempotency key, so the node first looks for the transfer.
        Map<String, Object> made = Map.of("id", "tr_1", "metadata", Map.of("payout_id", "out-1"));
        HttpCall lookUp = shop.answer("transfer", StripeModel.ok(Map.of("data", List.of(made))));
        assertEquals("GET", lookUp.method());
        assertHas(payouts(), "PAID");
    }

    @Test
    void aKeyOfAnotherAccountMovesNoMoney() {
        Shop own = new Shop(Shop.STRIPE);
        own.call("PUT /v1/psp/stripe", "secret_key", "sk_test_a");
        own.pass(Duration.ZERO);
        own.open("p-1", "o-1");
        own.answer("feed", StripeModel.ok(Map.of("data", List.of(entry("txn_1", "fee", -5, Map.of())))));
        own.call("PUT /v1/psp/stripe", "secret_key", "sk_test_b");
        assertHas(own.answer("feed", error(404, "resource_missing")).url(), "/txn_1");
        assertEquals(
                0,
                own.pass(Duration.ofMinutes(1)).stream()
                        .filter(one -> one.id().startsWith("session"))
                        .count());
        assertHas(own.show("p-1"), "another Stripe account");
        own.call("PUT /v1/psp/stripe", "secret_key", "sk_test_c");
        own.answer("feed", StripeModel.ok(Map.of("id", "txn_1")));
        own.answer("feed", StripeModel.ok(Map.of("data", List.of())));
        assertEquals(
                "POST",
                own.answer("session", StripeModel.ok(Map.of("id", "cs_1"))).method());
    }

    @Test
    void aRefusedKeyFailsAPaymentOnlyWhenItsPageExpires() {
        shop.open("p-2", "o-2");
        shop.answer("session", error(401, "key"));
        assertHas(shop.show("p-2"), "REQUIRES_ACTION", "status 401");
        shop.pass(Duration.ofHours(1));
        shop.answer("session", error(401, "key"));
        assertHas(shop.show("p-2"), "FAILED");
    }

    @Test
    void aChargeBelowTheMinimumIsRefused() {
        assertHas(
                shop.call(
                        "POST /v1/payments",
                        "payment_id",
                        "p-2",
                        "buyer",
                        "u1",
                        "return_url",
                        "http://127.0.0.1/",
                        "orders",
                        List.of(Map.of("order_id", "o-2", "seller_id", "s1", "amount", "0.30", "currency", "USD"))),
                "amount-too-small");
    }

    @Test
    void aDisputeShowsItsDeadlineForEvidence() {
        Map<String, Object> dispute = Map.of(
                "id",
                "dp_1",
                "payment_intent",
                "pi_1",
                "amount",
                3_000L,
                "status",
                "needs_response",
                "evidence_details",
                Map.of("due_by", 1_800_086_400L));
        read(List.of(entry("txn_1", "dispute", -3_000, dispute)));
        shop.answer("dispute", StripeModel.ok(dispute));
        shop.assertLogged(EntryEvent.EvidenceDueNoted.class);
        assertHas(shop.call("GET /v1/disputes"), "'evidence_due_at':'2027-01-16T08:00");
        assertHas(
                shop.call("GET /v1/disputes/{dispute_id}", "dispute_id", "dp_1"),
                "'evidence_due_at':'2027-01-16T08:00");
    }

    @Test
    void anOpeningBalanceReplacesTheOneBefore() {
        shop.call("POST /v1/psp/opening-balance", "amount", "-5.00", "currency", "USD");
        shop.call("POST /v1/psp/opening-balance", "amount", "100.00", "currency", "USD");
        shop.book();
        assertEquals(-13_000, shop.node.posted("provider:USD"));
    }

    @Test
    void aPayoutThatARestoreHasLostStopsTheNextOne() {
        int backup = shop.node.log().size();
        payOut();
        read(List.of());
        payouts();
        String group = shop.answer("transfer", StripeModel.ok(Map.of("id", "tr_1")))
                .headers()
                .get("Idempotency-Key");
        Map<String, Object> lost = Map.of(
                "id", "tr_1", "transfer_group", group, "metadata", Map.of("payout_id", "out-1", "seller_id", "s1"));
        Shop restored = shop.restored(backup, 1);
        restored.call("POST /v1/payouts", "payout_id", "out-2", "seller_id", "s1", "amount", "27.00");
        restored.book();
        restored.answer("feed", StripeModel.ok(Map.of("data", List.of(entry("txn_1", "transfer", -2_700, lost)))));
        restored.pass(Duration.ofSeconds(5));
        assertHas(restored.call("GET /v1/payouts", "status", "FAILED"), "out-2");
        assertHas(restored.balance(), "'payable':'0.00','paid_out':'27.00'");
    }
}
