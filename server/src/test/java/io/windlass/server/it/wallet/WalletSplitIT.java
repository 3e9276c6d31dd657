package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.windlass.edge.binary.TransferResult;
import io.windlass.edge.client.Account;
import io.windlass.edge.client.ClientOptions;
import io.windlass.server.PlacedNodes;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Handles and ids from before a split, over the binary protocol and in batches. */
@Tag("full")
class WalletSplitIT {
    private static final List<String> CUSTOMERS =
            IntStream.range(0, 12).mapToObj(i -> "c" + i).toList();

    @TempDir
    private Path directory;

    @Test
    void oldHandlesPayAndOldIdsGetTheirFirstAnswers() throws IOException {
        Vertx vertx = Vertx.vertx();
        try (PlacedNodes nodes = new PlacedNodes(directory, 1, "systems=wallet", "groups.money.partitions=1")) {
            Client node = nodes.client(1);
            node.put("/v1/accounts/bank", "{\"currency\":\"USD\",\"kind\":\"external\"}")
                    .expect(201);
            CUSTOMERS.forEach(id ->
                    node.put("/v1/accounts/" + id, "{\"currency\":\"USD\"}").expect(201));
            Context loop = vertx.getOrCreateContext();
            var binary = on(
                    loop,
                    () -> io.windlass.edge.client.Client.connect(
                            vertx, ClientOptions.at("127.0.0.1", nodes.binaryPort(1))));
            List<Account> accounts = on(
                    loop,
                    () -> binary.accounts(
                            Stream.concat(Stream.of("bank"), CUSTOMERS.stream()).toList()));
            Map<Supplier<Future<TransferResult>>, String> paid = new LinkedHashMap<>();
            List<String> cuts = new ArrayList<>();
            for (int count = 1; count <= 4; count *= 2) {
                if (count > 1) {
                    Splits.split(node, "money", count);
                }
                for (int i = 1; i < accounts.size(); i++) {
                    for (Account from : List.of(accounts.get(0), accounts.get(i - 1))) {
                        UUID id = UUID.randomUUID();
                        Account to = accounts.get(i);
                        Supplier<Future<TransferResult>> pay = () -> binary.transfer(id, from, to, 100);
                        paid.put(pay, outcome(on(loop, pay)));
                    }
                }
                paid.forEach((pay, first) -> assertEquals(first, outcome(on(loop, pay))));
                assertFalse(node.post("/v1/transfers/batch", batch())
                        .expect(200)
                        .body()
                        .contains("mismatch"));
                cuts.add(node.get("/v1/audit/trial-balance")
                        .has("/balanced", "true")
                        .at("/cut"));
            }
            node.get("/v1/accounts/bank").has("/posted", "-51.00").has("/stripes", "4");
            node.get("/v1/accounts/bank/explain").has("/posted", "-51.00");
            node.get("/v1/accounts/bank/statement").has("/closing/balance", "-51.00");
            node.get("/v1/audit/in-transit").has("/total", "0");
            node.get("/v1/audit/trial-balance?cut=" + cuts.get(0))
                    .has("/balanced", "true")
                    .has("/cut", cuts.get(0))
                    .has("/totals/0/posted_customers", "25.00");
            node.get("/v1/audit/trial-balance?cut=" + cuts.get(1))
                    .has("/balanced", "true")
                    .has("/totals/0/posted_customers", "38.00");
        } finally {
            vertx.close().await();
        }
    }

    private static String batch() {
        return CUSTOMERS.stream()
                .map(id -> "{\"transaction_id\":\"b-" + id + "\",\"from_account\":\"bank\",\"to_account\":\"" + id
                        + "\",\"amount\":\"1.00\",\"currency\":\"USD\"}")
                .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
    }

    private static String outcome(TransferResult result) {
        assertEquals(0, result.code(), result::toString);
        return result.partition() + ":" + result.sequence();
    }

    private static <T> T on(Context loop, Supplier<Future<T>> action) {
        Promise<T> promise = Promise.promise();
        loop.runOnContext(nothing -> action.get().onComplete(promise));
        return promise.future().await();
    }
}
