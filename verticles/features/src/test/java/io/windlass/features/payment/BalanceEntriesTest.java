package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.provider.ProviderTotal;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.state.Ledger;
import io.windlass.kernel.effect.HttpCall;
import java.time.Duration;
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

    private static Map<String, Object> entry(String id, String category, long amount, Map<String, Object> source) {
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
                entry("txn_4", "topup", 5, Map.of("id", "tu_1")),
                entry("txn_3", "transfer", -700, transfer),
                entry("txn_2", "refund", -100, refund),
                entry("txn_1", "charge", 900, charge));

        read(page);
        assertEquals(-95, unallocated());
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
        assertHas(shop.balance(), "'payable':'0.00'");
        assertEquals(1_000, unallocated());
        read(List.of(entry("txn_3", "transfer_refund", 1_700, transfer)));

        assertHas(shop.balance(), "'payable':'27.00'");
        assertHas(shop.call("GET /v1/payouts"), "FAILED");
        assertEquals(0, unallocated());
        shop.book();
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }
}
