package io.windlass.features.payment.sellers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.Shop;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.PaymentSettings.Stripe;
import io.windlass.features.payment.state.Seller;
import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.effect.JsonText;
import io.windlass.kernel.feature.contract.OptionalParts;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the balances of sellers and the notifications of shops. */
class SellersTest {
    private Shop shop = new Shop(Stripe.NONE);

    @Test
    void anOrderKeepsTheFeeOfItsSale() {
        shop.sell("p-1", "o-1");
        shop.seller("20");
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-1");
        assertTrue(shop.balance().contains("\"payable\":\"27.00\""), shop.balance());
        shop.seller("50");
        shop.refund("p-1", "o-1", "r-1", "10.00");
        assertTrue(shop.balance().contains("\"payable\":\"18.00\""), shop.balance());
    }

    @Test
    void inFormat5APayoutIsNotPaidBeforeTheWalletHasMovedItsMoney() {
        shop = Shop.inFormat(5, PaymentSettings.Stripe.NONE);
        shop.sell("p-1", "o-1");
        shop.call("POST /v1/orders/{order_id}/delivered", "order_id", "o-1");
        shop.call("POST /v1/payouts", "payout_id", "out-1", "seller_id", "s1", "amount", "27.00");
        shop.pass(Duration.ofSeconds(5));
        String payout = shop.call("GET /v1/payouts/{payout_id}", "payout_id", "out-1");
        assertTrue(payout.contains("PROCESSING"), payout);
    }

    @Test
    void aSellerTakesNoMoreMoneyThanCanBeCounted() {

        long half = Long.MAX_VALUE / 2;
        assertFalse(new Seller.Sums(half - 5, 5, 0).isFull());
        assertTrue(new Seller.Sums(half - 5, 6, 0).isFull());
        assertFalse(new Seller.Sums(half, -6, 0).isFull());
    }

    @Test
    void newsOfALargePaymentAreShortEnoughForWebhooks() {
        String[] orders =
                IntStream.range(0, 50).mapToObj(i -> "o".repeat(250) + i).toArray(String[]::new);
        shop.open("p-1", orders);
        shop.call("POST /v1/payments/{payment_id}/cancel", "payment_id", "p-1");
        Announcement news = (Announcement)
                OptionalParts.effects(shop.feature(), shop.committed(), Deadlines.at(Long.MAX_VALUE - 1)).stream()
                        .findFirst()
                        .orElseThrow()
                        .call();
        String body = JsonText.of(news.data());
        assertTrue(body.contains("CANCELLED") && body.length() < 16 * 1024, body);
        assertEquals(1, shop.committed().webhooks.count());
    }
}
