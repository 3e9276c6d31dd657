package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In format 4, a seller with a delay of ten days has earned 90.00 nine days ago, and 450.00 today. */
class OlderDelaysTest {
    private final Marketplace market = new Marketplace(4, Integer.MAX_VALUE);
    private final Shop shop = market.shop;

    @BeforeEach
    void sellAndUpgrade() {
        market.seller("s1", 10, "acct_1");
        market.schedule("s1", "daily", 10);
        sell("old", 10_000);
        passDays(9);
        sell("new", 50_000);
        shop.node.format = 5;
    }

    private void sell(String id, long cents) {
        market.stripe.advance(market.debit(id, "s1", cents), true);
        market.learn();
        market.deliver(id);
    }

    private void passDays(int days) {
        market.work(Duration.ofDays(days), 1);
        market.work(Duration.ofSeconds(5), 7);
    }

    @Test
    void aRefundedOrderHoldsNoOtherMoney() {
        shop.refund("new", "new", "r-1", "400.00");
        passDays(2);

        assertHas(shop.balance(), "'payable':'90.00','paid_out':'90.00'");
    }

    @Test
    void theRefundOfAnOrderWhoseDelayIsOverFreesNoDelayedMoney() {
        passDays(2);
        shop.refund("old", "old", "r-1", "100.00");
        market.schedule("s1", "daily", 0);
        sell("next", 10_000);
        passDays(1);

        assertHas(shop.balance(), "'payable':'450.00','paid_out':'90.00'");
    }

    @Test
    void aCancelledRefundIsDelayedAgain() {
        shop.refund("new", "new", "r-1", "500.00");
        market.learn();
        market.failRefund(market.stripe.find("refund", "currency", "usd").get(0), true);
        market.learn();
        passDays(2);

        assertHas(shop.balance(), "'payable':'450.00','paid_out':'90.00'");
    }
}
