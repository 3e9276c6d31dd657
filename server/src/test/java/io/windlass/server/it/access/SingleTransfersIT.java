package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Single transfers share a batch, and each keeps its own rights and its own answer. */
@Tag("wallet")
class SingleTransfersIT {

    @Test
    void simultaneousRequestsOfSeveralKeysAndTenantsGetTheirOwnAnswers(@TempDir Path data) throws Exception {
        try (KeyedNode node = new KeyedNode(data, launch -> launch)) {
            Client other = node.key(7, "read", "write", "operate");
            for (Client tenant : List.of(node.owner(), other)) {
                tenant.put("/v1/accounts/shop-bank", Bodies.unstriped()).expect(201);
                tenant.put("/v1/accounts/shop-a", Bodies.account("customer")).expect(201);
            }
            List<Sender> senders = List.of(
                    new Sender(node.owner(), "shop-a", 200, true),
                    new Sender(node.owner(), "nobody", 422, false),
                    new Sender(other, "shop-a", 200, true),
                    new Sender(node.key(0, "write"), "shop-a", 200, false),
                    new Sender(node.key(0, "wallet:write:shop-", "wallet:read:shop-"), "shop-a", 200, true),
                    new Sender(node.key(0, "wallet:write:shop-", "wallet:read:shop-b"), "shop-a", 200, false),
                    new Sender(node.key(0, "wallet:write:shop-b"), "shop-a", 403, false));

            IntStream.range(0, 20 * senders.size())
                    .mapToObj(i -> senders.get(i % senders.size()).start("order/" + i))
                    .toList()
                    .forEach(Runnable::run);

            node.owner().get("/v1/accounts/shop-a").has("/posted", "80.00");
            other.get("/v1/accounts/shop-a").has("/posted", "20.00");
        }
    }

    private record Sender(Client client, String to, int status, boolean seesBalance) {

        /** Returns the check of the answer. */
        Runnable start(String id) {
            String body = "{\"metadata\":{\"k\":\"v\"},"
                    + Bodies.transfer("shop-bank", to, "1.00", id).substring(1);
            CompletableFuture<Got> answer = client.startPost("/v1/transfers", body);
            return () -> {
                Got first = answer.join().expect(status);
                assertEquals(seesBalance, first.body().contains("to_balance"), first.body());
                // An escape leads the retry to the general reader.
                Got again = client.post("/v1/transfers", body.replace("order/", "order\\/"));
                assertEquals(first.body(), again.body());
                assertEquals(first.header("Windlass-Position"), again.header("Windlass-Position"));
            };
        }
    }
}
