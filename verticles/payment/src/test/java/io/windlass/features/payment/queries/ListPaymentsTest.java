package io.windlass.features.payment.queries;

import static io.windlass.features.payment.Shop.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.features.payment.Shop;
import io.windlass.features.payment.charges.ShopCommand;
import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.state.Order;
import io.windlass.features.payment.state.Payment;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ListPaymentsTest {
    private final Shop shop = new Shop(PaymentSettings.Stripe.NONE);

    private List<String> ids(Object... fields) {
        return Pattern.compile("p-[0-9]")
                .matcher(shop.call("GET /v1/payments", fields))
                .results()
                .map(match -> match.group())
                .distinct()
                .toList();
    }

    @Test
    void pagesHaveEachPaymentOnceEvenWithinOneFrame() {
        shop.sell("p-1", "o-1");
        for (String id : List.of("p-3", "p-4", "p-2")) {
            shop.node.payments.submit(new ShopCommand.OpenPayment(
                    Shop.id(id),
                    new Payment.Buyer("u1", "https://shop.example/"),
                    List.of(new Order.Wanted(id, "s1", "1", "USD")),
                    id,
                    "secret",
                    false));
        }
        shop.node.commit();
        shop.sell("p-5", "o-5");

        assertEquals(List.of("p-5", "p-4"), ids("limit", "2"));
        assertHas(shop.call("GET /v1/payments", "limit", "2"), "'next_cursor':'p-4'");
        assertEquals(List.of("p-3", "p-2", "p-1"), ids("cursor", "p-4"));
        assertEquals(List.of("p-5", "p-1"), ids("status", "SUCCEEDED"));
        assertHas(shop.call("GET /v1/payments", "cursor", "none"), "invalid-field");
    }

    @Test
    void aFilterThatPassesManyRowsEndsItsPageWithACursor() {
        for (int i = 10_000; i < 16_001; i++) {
            shop.open("p-" + i, "o-" + i);
        }

        assertHas(
                shop.call("GET /v1/payments", "buyer", "u2", "limit", "1000"), "'payments':[],'next_cursor':'p-10001'");
        assertHas(shop.call("GET /v1/payments", "buyer", "u2", "cursor", "p-10001"), "'next_cursor':null");
    }
}
