package io.windlass.features.payment.risk;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.Shop;
import io.windlass.features.payment.StripeModel;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.JsonMembers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RiskTest {
    private static final String RULES = "PUT /v1/risk/rules";
    private static final String SERVICE = "https://risk.example/check";
    private static final CallResult APPROVE = StripeModel.ok(Map.of("decision", "approve"));
    private final Shop shop = new Shop(PaymentSettings.Stripe.NONE);

    private String pay() {
        return shop.call("POST /sandbox/payments/{payment_id}/pay", "payment_id", "p-1", "card", "pays");
    }

    private String limit(String currency, String amount) {
        return shop.call(RULES, "amount_limits", List.of(Map.of("currency", currency, "amount", amount)));
    }

    @Test
    void aBlockedBuyerOpensNoNewPayment() {
        shop.open("p-1", "o-1");
        shop.call(RULES, "blocked_buyers", List.of("u1"));
        assertHas(shop.open("p-2", "o-2"), "risk-rejected", "blocked_buyers");
        assertHas(shop.open("p-1", "o-1"), "DONE");
    }

    @Test
    void theLimitAppliesToTheSumOfTheOrders() {
        assertHas(limit("USX", "30"), "unknown-currency");
        limit("USD", "30");
        assertHas(shop.open("p-1", "o-1", "o-2"), "amount_limits");
        assertHas(shop.open("p-1", "o-1"), "CREATED");
    }

    @Test
    void aBuyerOverTheHourlyLimitWaitsForTheNextHour() {
        shop.call(RULES, "payments_per_hour", 2L);
        shop.open("p-1", "o-1");
        assertHas(shop.open("p-2", "o-2"), "CREATED");
        assertHas(shop.open("p-3", "o-3"), "payments_per_hour");
        shop.pass(Duration.ofHours(1));
        assertHas(shop.open("p-3", "o-3"), "CREATED");
    }

    @Test
    void theBuyerPaysOnlyAfterTheServiceApproves() {
        shop.call(RULES, "service_url", SERVICE);
        shop.open("p-1", "o-1");
        shop.answer("review", CallResult.of(500, JsonMembers.NONE));
        assertHas(pay(), "payment-in-review");
        assertHas(shop.answer("review", APPROVE).body(), "'buyer':'u1'", "'amount':'30.00'");
        assertHas(pay(), "PROCESSING", "risk service: status 500");
    }

    @Test
    void aRejectedOrUndecidedPaymentFails() {
        shop.call(RULES, "service_url", SERVICE);
        shop.open("p-1", "o-1");
        shop.answer("review", StripeModel.ok(Map.of("decision", "reject", "reason", "stolen".repeat(20_000))));
        assertHas(shop.show("p-1"), "FAILED", "risk service: stolen");
        shop.open("p-2", "o-1");
        shop.pass(Duration.ofMinutes(10));
        shop.answer("review", CallResult.of(200, JsonMembers.NONE));
        assertHas(shop.show("p-2"), "FAILED", "no decision");
    }

    @Test
    void aServiceIsAskedAgainWhenItSaysSoAndNeverOnceItIsGone() {
        shop.call(RULES, "service_url", SERVICE);
        shop.open("p-1", "o-1");
        shop.answer("review", new CallResult(429, JsonMembers.NONE, "", 120));
        assertEquals(List.of(), shop.pass(Duration.ofSeconds(110)));
        assertEquals(1, shop.pass(Duration.ofSeconds(10)).size());
        shop.answer("review", CallResult.of(410, JsonMembers.NONE));
        assertHas(shop.show("p-1"), "FAILED", "status 410");

        shop.open("p-2", "o-1");
        shop.answer("review", new CallResult(503, JsonMembers.NONE, "", 3_600));
        assertHas(shop.show("p-2"), "FAILED", "status 503");
    }

    @Test
    void onlyTheServiceSeesThePasswordOfItsUrl() {
        String masked = "https://shop:xxxxx@risk.example/";
        String url = "https://shop:secret@risk.example/";
        assertHas(shop.call(RULES, "service_url", url), masked);
        assertHas(shop.call(RULES, "service_url", url), masked);
        assertHas(shop.call("GET /v1/risk/rules"), masked);
        assertHas(shop.call(RULES, "service_url", masked), "invalid-field service_url");
        shop.open("p-1", "o-1");
        assertEquals(url, shop.answer("review", APPROVE).url());
    }

    @Test
    void stripeHearsOfAPaymentOnlyAfterItsApproval() {
        Shop atStripe = new Shop(Shop.STRIPE);
        atStripe.call(RULES, "service_url", SERVICE);
        atStripe.open("p-1", "o-1");
        assertEquals(1, atStripe.pass(Duration.ZERO).size());
        atStripe.answer("review", APPROVE);
        assertHas(atStripe.answer("session", CallResult.failed("lost")).url(), "/v1/checkout/sessions");
    }
}
