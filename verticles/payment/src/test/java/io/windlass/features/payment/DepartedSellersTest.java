package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.kernel.format.FormatFeature;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The money at Stripe after its seller has left, or its tenant has left the account. */
class DepartedSellersTest {
    private final Marketplace market = new Marketplace(
            FormatFeature.NEWEST,
            Integer.MAX_VALUE,
            new PaymentSettings.Stripe(Shop.STRIPE.url(), "sk_live_1", "whsec_1", 0, 300));
    private final Shop shop = market.shop;

    @Test
    void theReversedTransferOfAClosedSellerIsNotSentAgain() {
        market.seller("s1", 10, "acct_1");
        market.schedule("s1", "daily", 0);
        market.stripe.advance(market.debit("p-1", "s1", 10_000), true);
        market.learn();
        market.deliver("p-1");
        passDay();
        shop.call("POST /v1/sellers/{seller_id}/close", "seller_id", "s1");

        market.reverse(market.transfers().get(0), 9_000);
        market.learn();
        passDay();
        assertEquals(1, market.transfers().size());
        assertHas(shop.call("GET /v1/psp/entries", "status", "OPEN"), "-held'");
    }

    @Test
    void liveMoneyAtTheEarlierAccountIsStrandedUntilAManualPayoutTakesIt() {
        market.seller("s1", 10, "acct_1");
        market.stripe.advance(market.debit("p-1", "s1", 10_000), true);
        market.learn();
        market.deliver("p-1");
        shop.call("PUT /v1/psp/stripe", "secret_key", "sk_live_2", "webhook_secret", "whsec_2");
        for (int step = 0; step < 9; step++) {
            shop.pass(Duration.ofSeconds(1));
        }
        assertHas(shop.call("GET /v1/payments/stuck"), "'stranded':[{'seller_id':'s1','amount':'90.00'");

        assertHas(
                shop.call(
                        "POST /v1/payouts", "payout_id", "out-1", "seller_id", "s1", "amount", "90.00", "manual", true),
                "CREATED");
        assertHas(shop.call("GET /v1/payments/stuck"), "'stranded':[]");
        assertHas(shop.call("GET /v1/audit/payments"), "'mismatches':0");
    }

    private void passDay() {
        market.work(Duration.ofDays(1), 1);
        market.work(Duration.ofSeconds(5), 7);
    }
}
