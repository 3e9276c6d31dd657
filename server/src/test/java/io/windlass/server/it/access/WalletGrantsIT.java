package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The grants of a key limit its requests to the wallet. */
@Tag("platform")
@Tag("wallet")
class WalletGrantsIT {
    private static KeyedNode node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = new KeyedNode(directory.resolve("data"), launch -> launch.with("groups.money.partitions=2"));
        for (String account : List.of("bank", "shop-a", "shop-b", "ann")) {
            node.owner()
                    .put("/v1/accounts/" + account, "{\"currency\":\"USD\",\"overdraft_limit\":\"99\"}")
                    .expect(201);
        }
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aDateInMetadataIsTheValueDateOfAKeyThatMayOperate() {
        String dated = Bodies.transfer("bank", "shop-b", "0.01", "%s")
                .replaceFirst("[{]", "{\"metadata\":{\"date\":\"2019-01-01\"},");
        Client writer = node.key(0, "write");

        node.owner().post("/v1/transfers", dated.formatted("d-1")).expect(200);
        writer.post("/v1/transfers", dated.formatted("d-2")).expect(200);
        writer.post("/v1/transfers", dated.formatted("d-1")).expect(200);
        node.owner().post("/v1/transfers", dated.formatted("d-2")).expect(200);
        String back = "{\"from_account\":\"bank\",\"transaction_id\":\"d-3\",\"metadata\":{\"date\":\"2019-01-02\"}}";
        node.owner().post("/v1/transfers/d-1/reverse", back).expect(200);

        node.owner().get("/v1/transfers/d-1?from_account=bank").has("/value_date", "2019-01-01");
        node.owner().get("/v1/transfers/d-2?from_account=bank").has("/value_date", "null");
        node.owner().get("/v1/transfers/d-3?from_account=shop-b").has("/value_date", "2019-01-02");
    }

    @Test
    void aPrefixLimitsBothAccountsOfEveryMovement() {
        Client shop = node.key(0, "wallet:write:shop-", "wallet:read:shop-");
        String inside = Bodies.transfer("shop-a", "shop-b", "1.00", "p-1");
        String from = Bodies.transfer("ann", "shop-b", "1.00", "p-2");
        String to = Bodies.transfer("shop-a", "ann", "1.00", "p-3");

        shop.post("/v1/transfers", inside).expect(200);
        shop.post("/v1/transfers", from).expect(403);
        String dated = from.replaceFirst("[{]", "{\"value_date\":\"2026-01-02\",");
        node.key(0, "write").post("/v1/transfers", dated).expect(403);
        node.key(0, "operate").post("/v1/transfers", dated).expect(403);
        shop.post("/v1/transfers", to).expect(403);
        shop.post("/v1/transfers/batch", "{\"transfers\":[%s,%s]}".formatted(from, inside))
                .has("/results/0/http_status", "403")
                .has("/results/1/http_status", "200");
        assertTrue(shop.send("POST", "/v1/transfers/batch", "application/x-ndjson", to)
                .body()
                .contains("\"http_status\":403"));
        String group = "{\"transaction_id\":\"g\",\"legs\":[%s,%s]}";
        shop.post("/v1/transfers/group", group.formatted(leg(inside), leg(from)))
                .expect(403);
        shop.post("/v1/transfers/group", group.formatted(leg(inside), leg(inside)))
                .expect(200);
        node.owner().post("/v1/transfers", to).expect(200);
        String foreign = leg(Bodies.transfer("ann", "bank", "0.07", "p-4"));
        String mixed = group.replace("\"g\"", "\"mixed\"").formatted(leg(inside), foreign);
        node.owner().post("/v1/transfers/group", mixed).expect(200);
        shop.get("/v1/transfers/mixed?from_account=shop-a")
                .has("/legs/0/leg", "0")
                .has("/legs/1/leg", "");
        String nothing = leg(inside).replace("1.00", "0.00");
        String idle = "{\"transaction_id\":\"idle\",\"amount\":\"0.07\",\"legs\":[%s,%s]}";
        node.owner()
                .post("/v1/transfers/group", idle.formatted(foreign, nothing))
                .expect(200);
        shop.get("/v1/transfers/idle?from_account=shop-a")
                .has("/from_account", "shop-a")
                .has("/to_account", "");
        String events = shop.get("/v1/events?account_id=shop-a").expect(200).body();
        assertTrue(events.contains("mixed") && !events.matches(".*(\"0.07\"|balance).*"), events);
        shop.get("/v1/events?account_id=shop-a&types=GroupMoved").expect(403);
        shop.post("/v1/transfers/p-3/reverse", "{\"from_account\":\"shop-a\",\"transaction_id\":\"r\"}")
                .expect(403);
        shop.get("/v1/accounts?prefix=shop-")
                .has("/accounts/1/account_id", "shop-b")
                .has("/accounts/2", "");
        shop.get("/v1/accounts").expect(403);
        node.owner().get("/v1/accounts/ann?consistency=strong").has("/posted", "0.86");
    }

    private static String leg(String transfer) {
        JsonObject leg = new JsonObject(transfer);
        leg.remove("transaction_id");
        return leg.encode();
    }
}
