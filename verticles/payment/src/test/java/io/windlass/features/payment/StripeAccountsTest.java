package io.windlass.features.payment;

import static io.windlass.features.payment.BalanceEntriesTest.entry;
import static io.windlass.features.payment.BalanceEntriesTest.error;
import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.charges.ShopCommand;
import io.windlass.features.payment.charges.ShopEvent;
import io.windlass.features.payment.modes.ModeCommand;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeAccount;
import io.windlass.features.payment.sellers.SellerCommand;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.effect.CallResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Accounts at Stripe that are shared, replaced, or ahead of a backup. */
class StripeAccountsTest {
    private static final CallResult EMPTY = StripeModel.ok(Map.of("data", List.of()));
    private static final CallResult FEE = StripeModel.ok(Map.of("data", List.of(entry("txn_1", "fee", -5, Map.of()))));

    private final Shop shop = new Shop(Shop.STRIPE);

    private static void join(Shop shop, int tenant) {
        shop.submit(new ModeCommand.PutStripeAccount(new StripeAccount(tenant, "sk_test_" + tenant, ""), false));
        shop.submit(new SellerCommand.PutSeller(new Seller.Id(tenant, "s2"), "Maps", Shop.DOLLAR, 0, ""));
        shop.submit(new ShopCommand.OpenPayment(
                new Payment.Id(tenant, "p-1"),
                new Payment.Buyer("u1", "https://shop.example/"),
                List.of(new Order.Wanted("o-1", "s2", "30.00", "USD")),
                "t" + tenant,
                Psp.OWN_TEST.marked("s" + tenant),
                true));
        for (int step = 0; step < 9; step++) {
            shop.pass(Duration.ofSeconds(1));
        }
    }

    private static long bound(String url, String name) {
        return Long.parseLong(url.replaceAll(".*" + name + "%5D=([0-9]+).*", "$1")) * 1_000_000_000L;
    }

    private static Map<String, Object> charge(int tenant, long nanos) {
        Map<String, Object> entry = new HashMap<>(entry(
                "txn_of_" + tenant,
                "charge",
                3_000,
                Map.of(
                        "id",
                        "ch_" + tenant,
                        "payment_intent",
                        "pi_" + tenant,
                        "amount",
                        3_000L,
                        "metadata",
                        Map.of("payment_id", "p-0", "tenant", "" + tenant))));
        entry.put("created", nanos / 1_000_000_000L);
        return entry;
    }

    private static CallResult page(Map<String, Object> entry) {
        return StripeModel.ok(Map.of("data", List.of(entry)));
    }

    private String assign(String member) {
        String answer =
                shop.call("POST /v1/psp/entries/assign", "entry_id", "txn_1", member, true, "reason", "invoice");
        shop.book();
        return answer;
    }

    @Test
    void theFeeOfASharedAccountStaysOpenUntilATenantAcceptsIt() {
        join(shop, 0);
        shop.answer("feed", page(charge(1, shop.node.nowNanos())));
        answerLater("feed", FEE);
        shop.book();
        assertHas(shop.call("GET /v1/psp/entries"), "OPEN", "tenants share the account");
        assertEquals(0, shop.node.posted("costs:USD"));
        assertHas(assign("accept"), "ASSIGNED");
        assertHas(assign("other_tenant"), "entry-not-open");
        assertEquals(-5, shop.node.posted("costs:USD"));
    }

    @Test
    void theFirstReaderTakesBackAFeeWhenItMeetsAnotherTenant() {
        join(shop, 0);
        shop.answer("feed", FEE);
        shop.book();
        assertEquals(-5, shop.node.posted("costs:USD"));
        answerLater("feed", page(charge(1, shop.node.nowNanos())));
        assertHas(assign("other_tenant"), "ASSIGNED");
        assertEquals(0, shop.node.posted("costs:USD"));
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    @Test
    void twoTenantsWithKeysOfOneAccountBookItsFeeOnce() {
        join(shop, 0);
        join(shop, 1);
        shop.answer("feed Id[tenant=1", FEE);
        shop.answer("feed Id[tenant=0", FEE);
        assertHas(assign("accept"), "entry-of-other-tenant");
        assertEquals(0, shop.node.posted("costs:USD"));
    }

    @Test
    void anOpeningBalanceConfirmsTheMoveToAnotherAccount() {
        join(shop, 0);
        shop.answer("feed", FEE);
        shop.call("PUT /v1/psp/stripe", "secret_key", "sk_test_b");
        shop.answer("feed", error(404, "resource_missing"));
        shop.call("POST /v1/psp/opening-balance", "amount", "0.05", "currency", "USD");
        assertHas(shop.answer("feed", EMPTY).url(), "balance_transactions?");
        shop.answer("feed", EMPTY);
        assertEquals(
                "POST",
                shop.answer("session", StripeModel.ok(Map.of("id", "cs_1"))).method());
    }

    @Test
    void aFirstPaymentLongAfterTheRestoreOfAnOldBackupFindsTheLostEntries() {
        int backup = shop.node.log().size();
        long lostNanos = shop.node.nowNanos();
        shop.pass(Duration.ofDays(20));
        Shop restored = shop.restored(backup, 1);
        restored.seller("20");
        restored.pass(Duration.ofDays(30));
        long firstNanos = restored.node.nowNanos();
        join(restored, 1);
        join(restored, 2);
        CallResult lost = page(charge(1, lostNanos));
        for (int tenant = 1; tenant <= 2; tenant++) {
            String search = restored.answer("feed Id[tenant=" + tenant, lost).url();
            assertTrue(bound(search, "gte") <= lostNanos && bound(search, "lte") < firstNanos, search);
        }
        assertTrue(bound(restored.answer("feed Id[tenant=1", lost).url(), "gte") <= lostNanos);
        assertTrue(bound(restored.answer("feed Id[tenant=2", EMPTY).url(), "gte")
                > firstNanos - Duration.ofHours(1).toNanos());
        assertEquals(1, restored.committed().entries.openCount());
    }

    @Test
    void aRefundThatHasTakenTheIdOfALostOneLeavesTheRestOwed() {
        sell();
        Shop restored = shop.restored(shop.node.log().size(), 1);
        restored.refund("p-1", "o-1", "r-1", "30.00");
        restored.pass(Duration.ofMinutes(5));
        restored.answer(
                "feed",
                page(entry(
                        "txn_2",
                        "refund",
                        -1_000,
                        Map.of(
                                "id",
                                "re_1",
                                "payment_intent",
                                "pi_1",
                                "amount",
                                1_000L,
                                "metadata",
                                Map.of("refund_id", "r-1", "tenant", "0")))));
        restored.book();
        assertHas(restored.call("GET /v1/refunds/{refund_id}", "refund_id", "r-1"), "FAILED");
        assertHas(restored.show("p-1"), "'owed':'20.00'");
    }

    @Test
    void anUnconfirmedRefundBlocksTheMoveUntilTheOldAccountConfirmsIt() {
        sell();
        shop.refund("p-1", "o-1", "r-1", "5.00");
        assertBlocksTheMove("refund");
    }

    @Test
    void anUnconfirmedPayoutBlocksTheMoveUntilTheOldAccountConfirmsIt() {
        sell();
        shop.call("POST /v1/payouts", "payout_id", "out-1", "seller_id", "s2", "amount", "5.00");
        assertBlocksTheMove("transfer");
    }

    private void sell() {
        join(shop, 0);
        shop.submit(new SellerCommand.PutSeller(new Seller.Id(0, "s2"), "Maps", Shop.DOLLAR, 0, "acct_1"));
        shop.call("PUT /v1/psp/stripe", "secret_key", "sk_test_0", "webhook_secret", "whsec_0");
        answerLater("feed", FEE);
        answerLater("feed", FEE);
        answerLater("session", StripeModel.ok(Map.of("id", "cs_1")));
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
                "whsec_0",
                "0");
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-1");
    }

    private void assertBlocksTheMove(String request) {
        shop.book();
        answerLater("feed", FEE);
        answerLater(request, CallResult.failed("timeout"));
        assertHas(move(), "move-blocked");
        shop.call("PUT /v1/psp/stripe", "secret_key", "sk_test_0");
        answerLater("feed", FEE);
        answerLater(request, StripeModel.ok(Map.of("id", "made_1", "amount", 500L, "currency", "usd")));
        assertHas(move(), "'last_result':null");
    }

    private String move() {
        shop.call("PUT /v1/psp/stripe", "secret_key", "sk_test_b");
        answerLater("feed", error(404, "resource_missing"));
        return shop.call("POST /v1/psp/opening-balance", "amount", "0.05", "currency", "USD");
    }

    private void answerLater(String request, CallResult result) {
        shop.pass(Duration.ofMinutes(5));
        shop.answer(request, result);
    }

    @Test
    void theFirstPaymentOpensTheBooksOfItsProvider() {
        shop.submit(new SellerCommand.PutSeller(new Seller.Id(1, "s2"), "Maps", Shop.DOLLAR, 0, ""));
        shop.submit(new ShopCommand.OpenPayment(
                new Payment.Id(1, "p-2"),
                new Payment.Buyer("u1", "https://shop.example/"),
                List.of(new Order.Wanted("o-2", "s2", "30.00", "USD")),
                "t2",
                Psp.STRIPE_TEST.marked("s2"),
                true));
        shop.assertLogged(ShopEvent.ProviderFirstUsed.class);
    }

    @Test
    void allRecentFeesAreOpenedOnceTheAccountTurnsOutToBeShared() {
        join(shop, 0);
        for (int first = 0; first < 450; first += 90) {
            List<Map<String, Object>> fees = IntStream.range(first, first + 90)
                    .mapToObj(i -> entry("txn_" + i, "fee", -5, Map.of()))
                    .toList();
            answerLater("feed", StripeModel.ok(Map.of("data", fees)));
        }
        answerLater("feed", page(charge(1, shop.node.nowNanos())));
        IntStream.range(0, 4).forEach(round -> answerLater("feed", EMPTY));
        shop.book();

        assertEquals(450, shop.committed().entries.openCount());
        assertEquals(0, shop.node.posted("costs:USD"));
    }

    @Test
    void anOlderFeeCanGoToAnotherTenantOnceTheAccountIsShared() {
        join(shop, 0);
        shop.answer("feed", FEE);
        assertHas(assign("other_tenant"), "entry-not-open");
        shop.pass(Duration.ofDays(40));
        answerLater("feed", page(charge(1, shop.node.nowNanos())));
        assertEquals(0, shop.committed().entries.openCount());

        assertHas(assign("other_tenant"), "ASSIGNED");
        assertEquals(0, shop.node.posted("costs:USD"));
    }
}
