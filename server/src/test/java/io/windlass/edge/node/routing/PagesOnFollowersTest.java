package io.windlass.edge.node.routing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A browser sends no positions, so a page must show everything that was acknowledged. */
class PagesOnFollowersTest {
    private static final String PAYMENT = """
            {"payment_id": "p", "buyer": "u", "return_url": "https://shop.example/thanks",
             "orders": [{"order_id": "o", "seller_id": "s", "amount": "30.00", "currency": "USD"}]}
            """;

    @Test
    void aNodeThatIsBehindShowsANewCheckoutPage(@TempDir Path directory) throws Exception {
        try (JoinedCluster cluster = new JoinedCluster(directory, 1)) {
            // given a payment that node b has not heard of
            ChosenGroup group = cluster.group(1);
            cluster.node("a").raiseFormat(1);
            group.delay("b");
            Client leader = cluster.node("a").client();
            leader.put("/v1/sellers/s", "{\"name\":\"Books\",\"currency\":\"USD\"}")
                    .expect(201);
            String url = leader.post("/v1/payments", PAYMENT).expect(201).at("/checkout_url");
            // when the buyer's browser asks node b
            String path = url.substring(url.indexOf("/sandbox/"));
            CompletableFuture<Got> page = cluster.node("b").client().startGet(path, "Accept", "text/html");
            Await.until(() -> group.isAsking("b") || page.isDone());
            group.catchUp("b");
            // then
            assertTrue(page.join().expect(200).body().contains("30.00"));
        }
    }
}
