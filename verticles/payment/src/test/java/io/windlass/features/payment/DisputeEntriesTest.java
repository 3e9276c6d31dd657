package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;

import io.windlass.kernel.format.FormatFeature;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At Stripe, a dispute's money is the sum of its entries. s1 has earned 90.00 of 100.00. */
class DisputeEntriesTest {
    private Marketplace market;
    private Shop shop;
    private Map<String, Object> dispute;

    private void sellAndDispute(int format) {
        market = new Marketplace(format, Integer.MAX_VALUE);
        shop = market.shop;
        market.seller("s1", 10, "acct_1");
        Map<String, Object> intent = market.debit("p-1", "s1", 10_000);
        market.stripe.advance(intent, true);
        market.learn();
        market.deliver("p-1");
        dispute = market.stripe.create(
                "dispute", Map.of("payment_intent", intent.get("id"), "status", "needs_response", "amount", 10_000L));
        market.stripe.enter("dispute", dispute, -1, 0);
        market.learn();
    }

    private void credit(String status, long cents) {
        dispute.put("status", status);
        Map<String, Object> part = new HashMap<>(dispute);
        part.put("amount", cents);
        market.stripe.enter("dispute_reversal", part, 1, 0);
        market.learn();
    }

    @Test
    void aLostDisputeThatReturnsAPartStaysLost() {
        sellAndDispute(FormatFeature.NEWEST);
        credit("lost", 3_000);

        assertHas(shop.call("GET /v1/disputes"), "LOST");
        assertHas(shop.balance(), "'payable':'27.00'");
        assertHas(shop.call("GET /v1/psp/entries", "status", "OPEN"), "'entries':[]");
    }

    @Test
    void aCreditBeyondTheDisputeIsAnOpenEntry() {
        sellAndDispute(FormatFeature.NEWEST);
        credit("won", 10_500);

        assertHas(shop.balance(), "'payable':'90.00'");
        assertHas(shop.call("GET /v1/psp/entries", "status", "OPEN"), "-rest'", "'amount':'5.00'");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 6})
    void aWonDisputeThatIsWithdrawnAgainIsLost(int format) {
        sellAndDispute(format);
        credit("won", 10_000);
        shop.node.format = FormatFeature.NEWEST;
        dispute.put("status", "lost");
        market.stripe.enter("dispute", dispute, -1, 0);
        market.learn();

        assertHas(shop.call("GET /v1/disputes"), "LOST");
        assertHas(shop.balance(), "'payable':'0.00'");
    }
}
