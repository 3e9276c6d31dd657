package io.windlass.features.payment.sandbox;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.features.payment.Shop;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.PaymentSettings.Fault;
import io.windlass.kernel.effect.HttpCall;
import io.windlass.kernel.feature.Effect;
import io.windlass.kernel.ports.Sealing;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The sandbox just after a buyer has paid on its page. */
class SandboxTest {
    private static final String PROCESSING = "payment.processing";
    private static final String PAID = ProviderCommand.PAID;

    private final Shop shop = new Shop(PaymentSettings.Stripe.NONE);

    @BeforeEach
    void pay() {
        shop.open("p-1", "o-1");
        String token = shop.committed()
                .payments
                .find(Shop.id("p-1"))
                .orElseThrow()
                .checkout()
                .token();
        shop.page("POST /sandbox/checkout/{token}", Map.of("card_number", "4242 4242 4242 4242"), "", token);
    }

    private PaymentEffects after(int seconds, Fault... faults) {
        PaymentSettings settings = new PaymentSettings(
                () -> "http://localhost:8080",
                "",
                Set.of(faults),
                PaymentSettings.Stripe.NONE,
                Optional.empty(),
                () -> 7,
                true,
                false,
                Sealing.NONE);
        return new PaymentEffects(
                shop.committed(),
                settings,
                Deadlines.at(shop.node.nowNanos() + Duration.ofSeconds(seconds).toNanos()));
    }

    private List<String> webhooks(int seconds, Fault... faults) {
        return after(seconds, faults).all().stream()
                .map(Effect::call)
                .map(call -> ((HttpCall) call).body().contains(PAID) ? PAID : PROCESSING)
                .sorted()
                .toList();
    }

    @Test
    void onlyASignedWebhookBooksTheCharge() {
        String secret = shop.committed().payment(Shop.id("p-1")).checkout().secret();
        for (String key : List.of("another", secret)) {
            shop.submit(new ProviderCommand.TakeNotice(
                    Shop.id("p-1"), PAID, "1.{}", ProviderCommand.TakeNotice.sign(key, "1.{}")));
            assertEquals(
                    key.equals(secret), shop.committed().payment(Shop.id("p-1")).isBooked());
        }
    }

    @Test
    void slowAndLateWebhooksWait() {
        assertEquals(List.of(PROCESSING, PAID), webhooks(0));
        assertEquals(List.of(), webhooks(2, Fault.SLOW));
        assertEquals(List.of(PROCESSING, PAID), webhooks(3, Fault.SLOW));
        assertEquals(List.of(), webhooks(14, Fault.LATE));
        assertEquals(List.of(PROCESSING, PAID), webhooks(15, Fault.LATE));
    }

    @Test
    void webhooksComeTwiceOrInTheWrongOrder() {
        assertEquals(List.of(PROCESSING, PROCESSING, PAID, PAID), webhooks(0, Fault.TWICE));
        assertEquals(List.of(PAID), webhooks(0, Fault.REORDERED));
        assertEquals(List.of(PROCESSING, PAID), webhooks(1, Fault.REORDERED));
    }

    @Test
    void aSilentSandboxDropsItsWebhooksAndTheLookUpFindsTheCharge() {
        assertEquals(List.of(), webhooks(60, Fault.SILENT));

        after(0, Fault.SILENT).forgotten().forEach(shop::submit);
        assertEquals(0, shop.committed().webhooks.count());

        shop.pass(Duration.ofSeconds(3));
        assertHas(shop.show("p-1"), "SUCCEEDED", "when asked");
    }

    @Test
    void noEventHasTheCardNumber() {
        String events = shop.node.log().toString();

        assertHas(events, "CardUsed");
        assertFalse(events.contains("4242"), events);
    }
}
