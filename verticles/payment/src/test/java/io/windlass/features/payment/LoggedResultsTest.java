package io.windlass.features.payment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.state.Payment;
import io.windlass.features.payment.state.Payments;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoggedResultsTest {
    private final Shop shop = Shop.inFormat(5, PaymentSettings.Stripe.NONE);

    @Test
    void theResultsOfTheLargestPaymentAreSmallAndReplayWhole() {
        shop.open(
                "p-1",
                IntStream.range(0, Payment.ORDERS_MAX)
                        .mapToObj(i -> "o".repeat(100) + i)
                        .toArray(String[]::new));
        shop.call("POST /sandbox/payments/{payment_id}/pay", "payment_id", "p-1", "card", "pays");
        shop.pass(Duration.ofSeconds(3));
        Shop.assertHas(shop.simulate("dispute_opens"), "'disputed':'1500.00'");

        byte[] log = shop.node.paymentLog();
        Payments replayed = shop.feature().state(PaymentLog.replay(log).committed());

        assertTrue(log.length < 32_000, log.length + " bytes");
        assertEquals(shop.committed().payment(Shop.id("p-1")), replayed.payment(Shop.id("p-1")));
        assertEquals(2L * Payment.ORDERS_MAX, replayed.postings.count());
        assertEquals(shop.committed().channels().open(), replayed.channels().open());
    }
}
