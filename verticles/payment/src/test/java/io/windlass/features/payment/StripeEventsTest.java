package io.windlass.features.payment;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.effect.HttpCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The events of card payments at Stripe, until the ledger has their charges and fees. */
class StripeEventsTest {
    private final Shop shop = new Shop(Shop.STRIPE);
    private final StripeModel stripe = new StripeModel(new SplittableRandom(1));
    private int sold;

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            shop.pass(Duration.ofSeconds(1)).stream()
                    .filter(one -> one.call() instanceof HttpCall)
                    .forEach(one ->
                            shop.submit(one.then().apply(stripe.serve((HttpCall) one.call(), shop.node.nowNanos()))));
            shop.book();
        }
    }

    /** Buyers pay after a minute on the page. */
    private List<String> sell(int count, boolean hasWebhooks) {
        int before = shop.node.log().size();
        stripe.recover();
        List<String> ids =
                IntStream.range(0, count).mapToObj(i -> "p-" + sold++).toList();
        ids.forEach(id -> shop.open(id, id));
        run(60);
        for (String id : ids) {
            Map<String, Object> session =
                    stripe.find("checkout.session", "client_reference_id", id).get(0);
            stripe.pay((String) session.get("id"), shop.node.nowNanos());
            stripe.recover(() -> true);
            if (hasWebhooks) {
                shop.webhook("checkout.session.completed", session, "whsec_1");
            }
        }
        run(20);
        return shop.node.log().stream()
                .skip(before)
                .map(event -> event.getClass().getSimpleName())
                .toList();
    }

    @Test
    void aPaymentTakesSevenEventsAndSharesThreeWithThoseOfItsPage() {
        sell(1, true);
        for (int count : List.of(1, 5)) {
            List<String> events = sell(count, true);
            assertTrue(events.size() <= 7 * count + 3, events::toString);
        }
    }

    @Test
    void theFeedFindsAChargeWhoseWebhookIsLost() {
        sell(1, true);
        sell(1, false);
        run(300);
        assertHas(shop.show("p-1"), "SUCCEEDED");
    }
}
