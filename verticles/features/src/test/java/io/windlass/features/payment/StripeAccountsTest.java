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
import java.util.List;
import java.util.Map;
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

    private static long readsSince(Shop shop, int tenant) {
        String url = shop.answer("feed Id[tenant=" + tenant, EMPTY).url();
        return Long.parseLong(url.replaceAll(".*gte%5D=([0-9]+).*", "$1")) * 1_000_000_000L;
    }

    @Test
    void twoTenantsWithKeysOfOneAccountBookItsFeeOnce() {
        join(shop, 0);
        join(shop, 1);

        shop.answer("feed Id[tenant=1", FEE);
        shop.answer("feed Id[tenant=0", FEE);
        shop.book();
        assertEquals(1, shop.committed().entries.all.count());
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
    void aFirstPaymentSoonAfterARestoreHasTheLostTimeRead() {
        Shop restored = shop;
        for (int tenant = 1; tenant <= 2; tenant++) {
            long backupNanos = restored.node.nowNanos();
            int backup = restored.node.log().size();
            restored.pass(Duration.ofDays(tenant == 1 ? 2 : 20));
            restored = restored.restored(backup, tenant);
            join(restored, tenant);
            assertTrue(readsSince(restored, tenant) <= backupNanos);
        }
        long restoreNanos = restored.node.nowNanos();
        restored.pass(Duration.ofDays(8));
        join(restored, 3);
        assertTrue(readsSince(restored, 3) > restoreNanos);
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
}
