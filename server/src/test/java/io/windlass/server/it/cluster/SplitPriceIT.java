package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.PlacedNodes;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dry run of a split. */
@Tag("full")
class SplitPriceIT {
    private static final int ACCOUNTS = 16;
    private static final String ACCOUNT = "{\"currency\":\"USD\",\"overdraft_limit\":\"1000.00\"}";

    @TempDir
    private Path directory;

    @Test
    void aDryRunForetellsTheTransfersThatCross() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 1)) {
            Client node = nodes.client(1);
            dryRun(node, "money", 2).has("/helps", "false").has("/reason", "there are no rows to divide");
            open(node);
            dryRun(node, "money", 2).has("/helps", "true");
            pay(node, "before");
            Got price = dryRun(node, "money", 2).has("/helps", "false");
            String told = VerbRun.of("cluster", "split", "money", "2", "--dry-run", "--target=" + node.base())
                    .done()
                    .output();
            assertTrue(told.contains("would cross: " + price.at("/crossing_percent") + "%\nthe split does not"), told);

            Splits.split(node, "money", 2);
            price.has("/crossing_percent", "" + Math.round(100.0 * pay(node, "after") / (ACCOUNTS - 1)));
            Got again = dryRun(node, "money", 4).has("/sampled_transfers", "" + 2 * (ACCOUNTS - 1));
            assertTrue(Integer.parseInt(price.at("/ceiling_percent")) < 100, "half of the transfers become Sagas");
            assertTrue(Integer.parseInt(again.at("/ceiling_percent")) > 100, "half of them are Sagas already");
            again.has("/helps", "true");
        }
    }

    @Test
    void theSizeOfBatchesDoesNotSkewTheSample() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 1, "groups.money.partitions=2")) {
            Client node = nodes.client(1);
            int accounts = 200;
            for (int i = 0; i < accounts; i++) {
                node.put("/v1/accounts/a" + i, ACCOUNT).expect(201);
            }
            Random random = new Random(1);
            for (int size : List.of(1_000, 3_000, 8_000)) {
                String items = IntStream.range(0, size)
                        .mapToObj(i -> Bodies.transfer(
                                "a" + i % accounts,
                                "a" + (i + 1 + random.nextInt(accounts - 1)) % accounts,
                                "0.01",
                                size + "-" + i))
                        .collect(Collectors.joining(","));
                node.post("/v1/transfers/batch", "{\"transfers\":[" + items + "]}")
                        .expect(200);
                Got price = dryRun(node, "money", 4).has("/helps", "true");
                assertEquals(75, Double.parseDouble(price.at("/crossing_percent")), 8);
                assertEquals(150, Double.parseDouble(price.at("/ceiling_percent")), 20);
            }
        }
    }

    @Test
    void nodesWithoutAReplicaTellThePriceToo() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(
                directory, 3, "peers.replicas=1", "groups.money.partitions=1", "groups.live.partitions=1")) {
            Client first = nodes.client(1);
            open(first);
            pay(first, "t");
            first.post("/v1/leaderboards", "{\"id\":\"only\"}").expect(201);
            first.post("/v1/leaderboards/only/scores", "{\"user\":\"u\",\"delta\":1,\"event_id\":\"e\"}")
                    .expect(200);
            for (int node = 1; node <= 3; node++) {
                dryRun(nodes.client(node), "money", 2)
                        .has("/helps", "true")
                        .has("/sampled_transfers", "" + (ACCOUNTS - 1));
                nodes.client(node).get("/v1/leaderboards/only").expect(200);
                dryRun(nodes.client(node), "live", 2)
                        .has("/reason", "the largest partition would keep 100% of its size");
            }
        }
    }

    private static Got dryRun(Client node, String group, int count) {
        String body = "{\"group\":\"" + group + "\",\"count\":" + count + "}";
        return Await.until(() -> node.post("/v1/cluster/partitions?dry_run=true", body), got -> got.status() != 503)
                .expect(200);
    }

    private static void open(Client node) {
        for (int i = 0; i < ACCOUNTS; i++) {
            node.put("/v1/accounts/a" + i, ACCOUNT).expect(201);
        }
    }

    /** The first account pays each other one; returns the number of Sagas. */
    private static int pay(Client node, String id) {
        int sagas = 0;
        for (int i = 1; i < ACCOUNTS; i++) {
            node.post("/v1/transfers", Bodies.transfer("a0", "a" + i, "1.00", id + i))
                    .expect(200);
            Got phases = node.get("/v1/transfers/" + id + i + "/phases?from_account=a0");
            sagas += phases.at("/protocol").equals("saga") ? 1 : 0;
        }
        return sagas;
    }
}
