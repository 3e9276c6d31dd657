package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.LocalNode;
import io.windlass.server.PlacedNodes;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new {@code Idempotency-Key} is logged in the frame of its command. */
@Tag("wallet")
class KeyedCommitIT {
    private static final String KEY = "Idempotency-Key";
    private static final String TRANSFERS = "/v1/transfers";
    private static final String BATCH = "/v1/transfers/batch";
    private static final String GROUP = "/v1/transfers/group";
    private static final Pattern FRAMES =
            Pattern.compile("(?m)^windlass_frame_commit_seconds_count\\{partition=\"1\"} (\\d+)");

    @TempDir
    private Path data;

    private static String order(String payer, String amount, String more) {
        return "{'from_account':'%s','to_account':'shop','amount':'%s','currency':'USD'%s}"
                .formatted(payer, amount, more)
                .replace('\'', '"');
    }

    private static String batch(String id, String amount) {
        return "{\"transfers\":[" + order("bank", amount, ",'transaction_id':'" + id + "'") + "]}";
    }

    /** Its second item cannot be packed. */
    private static String mixedBatch(String id) {
        return "{\"transfers\":[" + order("bank", "1.00", ",'transaction_id':'" + id + "-a'") + ","
                + order("bank", "1.00", ",'wait':'decided','transaction_id':'" + id + "-b'") + "]}";
    }

    private static String group(String payer) {
        return "{\"legs\":[" + order(payer, "1.00", "") + "," + order(payer, "2.00", "") + "]}";
    }

    private static void open(Client http, String... accounts) {
        for (String account : accounts) {
            http.put(
                            "/v1/accounts/" + account,
                            "{\"currency\":\"USD\",\"kind\":\"" + (account.equals("bank") ? "external" : "customer")
                                    + "\"}")
                    .expect(201);
        }
    }

    private static long frames(Client http) {
        Matcher count = FRAMES.matcher(http.get("/metrics").body());
        return count.find() ? Long.parseLong(count.group(1)) : 0;
    }

    private static String posted(Client http) {
        return http.get("/v1/accounts/shop?consistency=strong").expect(200).at("/posted");
    }

    /** Sends a packed and another transfer, a hold, a group and two batches; returns the frames of {@code all}. */
    private static long sendEachKind(Client http, List<Client> all, String key) {
        long before = all.stream().mapToLong(KeyedCommitIT::frames).sum();
        http.post(TRANSFERS, order("bank", "1.00", ""), KEY, key).expect(200);
        http.post(TRANSFERS, order("bank", "1.00", ",'wait':'decided'"), KEY, key + "-2")
                .expect(200);
        assertTrue(http.post("/v1/holds", order("bank", "1.00", ""), KEY, key + "-3")
                        .status()
                < 300);
        http.post(BATCH, batch(key + "-4", "1.00"), KEY, key).has("/results/0/status", "SUCCEEDED");
        http.post(GROUP, group("bank"), KEY, key + "-6").expect(200);
        http.post(BATCH, mixedBatch(key), KEY, key + "-7")
                .has("/results/0/status", "SUCCEEDED")
                .has("/results/1/status", "SUCCEEDED");
        return all.stream().mapToLong(KeyedCommitIT::frames).sum() - before;
    }

    private static void assertKeysHold(Client http, String key) {
        String before = posted(http);
        assertTrue(http.post(TRANSFERS, order("bank", "1", ""), KEY, key)
                .expect(200)
                .isReplay());
        http.post(TRANSFERS, order("ann", "1.00", ""), KEY, key).has("/code", "idempotency-mismatch");
        http.post(TRANSFERS, order("ann", "1.00", ",'wait':'decided'"), KEY, key + "-2")
                .has("/code", "idempotency-mismatch");
        http.post(BATCH, batch(key + "-4", "1.00"), KEY, key).has("/results/0/replayed", "true");
        http.post(BATCH, batch(key + "-5", "1.00"), KEY, key).has("/code", "idempotency-mismatch");
        assertTrue(http.post(GROUP, group("bank"), KEY, key + "-6").expect(200).isReplay());
        http.post(GROUP, group("ann"), KEY, key + "-6").has("/code", "idempotency-mismatch");
        http.post(BATCH, mixedBatch(key), KEY, key + "-7").has("/results/1/replayed", "true");
        http.post(BATCH, mixedBatch(key + "-other"), KEY, key + "-7").has("/code", "idempotency-mismatch");
        assertEquals(before, posted(http));
    }

    private static void fund(Client http) {
        open(http, "bank", "shop", "ann");
        http.post(TRANSFERS, order("bank", "9.00", ",'transaction_id':'f'").replace("shop", "ann"))
                .expect(200);
    }

    @Test
    void aKeyTakesNoCommitOfItsOwnAndHoldsAfterARestart() throws IOException {
        try (LocalNode node = new LocalNode(data, List.of())) {
            Client http = node.client();
            fund(http);

            // Other frames are rare, so one of a few rounds has none.
            assertEquals(
                    6,
                    IntStream.range(0, 3)
                            .mapToLong(round -> sendEachKind(http, List.of(http), "k" + round))
                            .min()
                            .orElseThrow());
            assertKeysHold(http, "k0");
        }
        try (LocalNode node = new LocalNode(data, List.of())) {
            assertKeysHold(node.client(), "k1");
        }
    }

    @Test
    @Tag("full")
    void aFollowerForwardsTheKeyWithItsCommand() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(data, 3, "groups.money.partitions=1")) {
            List<Client> all = List.of(nodes.client(1), nodes.client(2), nodes.client(3));
            Await.until(() -> all.get(0).post("/v1/cluster/format", "").status() == 200);
            fund(all.get(0));
            for (int via = 0; via < all.size(); via++) {
                Client http = all.get(via);
                String key = "via" + via;

                assertEquals(
                        6,
                        IntStream.range(0, 3)
                                .mapToLong(round -> sendEachKind(http, all, key + round))
                                .min()
                                .orElseThrow());
                assertKeysHold(all.get((via + 1) % all.size()), key + 0);
            }
        }
    }

    @Test
    void aRequestThatWasNotExecutedLeavesItsKeyFree() throws IOException {
        try (LocalNode node = new LocalNode(data, List.of())) {
            Client http = node.client();
            fund(http);
            String future = "ffffffff-ffff-7fff-bfff-ffffffffffff";

            http.post(TRANSFERS, order("ann", "1.00", ""), KEY, future).has("/code", "id-in-future");
            http.post(TRANSFERS, order("ann", "2.00", ""), KEY, future).has("/code", "id-in-future");
            http.post(BATCH, batch(future, "1.00"), KEY, "b").has("/results/0/code", "id-in-future");
            http.post(BATCH, batch("mended", "1.00"), KEY, "b").has("/results/0/status", "SUCCEEDED");
            http.post(TRANSFERS, order("ann", "99.00", ""), KEY, "much").has("/code", "insufficient-funds");
            http.post(TRANSFERS, order("bank", "99.00", ""), KEY, "much").has("/code", "idempotency-mismatch");
            assertEquals("1.00", posted(http));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void ofConcurrentRequestsWithOneKeyOnlyOneMovesMoney(int partitions)
            throws IOException, InterruptedException, ExecutionException {
        int keys = 40;
        List<String> payers = List.of("ann", "bob", "cat", "dan", "eve", "fay");
        ExecutorService senders = Executors.newFixedThreadPool(4 * payers.size());
        try (LocalNode node = new LocalNode(data, List.of("groups.money.partitions=" + partitions))) {
            Client http = node.client();
            open(http, "bank", "shop");
            for (String payer : payers) {
                open(http, payer);
                http.post(
                                TRANSFERS,
                                order("bank", "99.00", ",'transaction_id':'" + payer + "'")
                                        .replace("shop", payer))
                        .expect(200);
            }
            List<Callable<Integer>> requests = new ArrayList<>();
            for (int key = 0; key < keys; key++) {
                String text = "key-" + key;
                payers.forEach(payer -> requests.add(() -> http.post(TRANSFERS, order(payer, "1.00", ""), KEY, text)
                        .status()));
            }

            Map<Integer, Integer> statuses = new TreeMap<>();
            for (Future<Integer> status : senders.invokeAll(requests)) {
                statuses.merge(status.get(), 1, Integer::sum);
            }

            assertEquals(Map.of(200, keys, 422, keys * (payers.size() - 1)), statuses);
            assertEquals(keys + ".00", posted(http));
        } finally {
            senders.shutdownNow();
        }
    }
}
