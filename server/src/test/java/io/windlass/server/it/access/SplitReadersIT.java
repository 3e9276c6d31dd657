package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.server.LocalNode;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Kafka;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Those who read whole logs get every event once, in the order of its account, across two splits. */
@Tag("full")
class SplitReadersIT {
    private static final int ACCOUNTS = 12;
    private static final int IDLE = 400;
    private static final String ALL = "/v1/events?consistency=strong";
    private static final String TRANSFERS = "/v1/transfers?consistency=strong";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path place;

    private Client http;
    private int paid;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void pagesAndStreamsGoOn(int founded) throws IOException {
        try (LocalNode node = start("groups.money.partitions=" + founded)) {
            http = node.client();
            open();
            List<String> queries = List.of(
                    "limit=1000", "types=transfer.succeeded", "account_id=a1", "account_id=a2", "account_id=bank");
            List<OpenEvents> streams = queries.stream()
                    .map(query -> new OpenEvents(http, query, "1:0"))
                    .toList();
            pay();
            List<String> lists = List.of(
                    ALL,
                    ALL + "&account_id=a1",
                    ALL + "&account_id=a2",
                    ALL + "&account_id=bank",
                    "/v1/audit/journal?consistency=strong",
                    TRANSFERS,
                    TRANSFERS + "&reference=order",
                    TRANSFERS + "&transaction_id=t3");
            List<List<JsonNode>> before =
                    lists.stream().map(list -> rows(list, 1_000, "")).toList();
            String cursor = page(ALL + "&limit=7").at("/next_cursor");
            for (int count : List.of(2 * founded, 4 * founded)) {
                Splits.split(http, "money", count);
                pay();
            }
            for (int i = 0; i < lists.size(); i++) {
                List<JsonNode> now = rows(lists.get(i), 1_000, "");
                assertEquals(before.get(i), now.subList(0, before.get(i).size()), lists.get(i));
                assertSameEvents(positions(now), positions(rows(lists.get(i), 5, "")));
            }
            assertEquals(positions(before.get(0).subList(7, before.get(0).size())), positions(rows(ALL, 7, cursor)));
            assertEveryTransferCountsOnce(
                    before.get(0).get(before.get(0).size() - 1).path("cut").asText());
            assertEveryCutLeadsToTheRest();
            for (int i = 0; i < queries.size(); i++) {
                List<String> wanted =
                        positions(rows(ALL + "&" + queries.get(i).replace("limit=1000", "from=1:0"), 1_000, ""));
                try (OpenEvents open = streams.get(i);
                        OpenEvents late = new OpenEvents(http, queries.get(i), "1:0")) {
                    assertStreamed(wanted, open);
                    assertStreamed(wanted, late);
                }
            }
            assertOddCutsEnd();
        }
    }

    @Test
    void aWebhookThatLagsGetsEveryEventOnceAndIsRewoundToAnOldPosition() throws IOException {
        List<String> received = new CopyOnWriteArrayList<>();
        AtomicInteger status = new AtomicInteger(410);
        HttpServer receiver = receiver(status, received);
        String hook = "/v1/webhooks/w";
        String wish = "{\"url\":\"http://127.0.0.1:" + receiver.getAddress().getPort()
                + "/\",\"events\":[\"transfer.succeeded\"]}";
        try (LocalNode node = start()) {
            http = node.client();
            Splits.crowd(http, IDLE);
            open();
            http.put(hook, wish).expect(201);
            // More than its window, so that some wait in the log.
            while (paid < 550) {
                pay();
            }
            String position = Await.until(
                            () -> http.get(hook + "/status"),
                            got -> got.at("/pending").equals("500"))
                    .at("/position");
            for (int count : List.of(2, 4)) {
                Splits.split(http, "money", count);
                pay();
            }
            String children = "8001#,8002#,8003#,8004#".replace("#", position.substring(1));
            http.get(hook + "/status").has("/position", children);
            Splits.awaitArchival(http);
            status.set(204);
            http.put(hook, wish).expect(200);
            List<String> wanted =
                    positions(rows(TRANSFERS, 1_000, "")).stream().sorted().toList();
            for (int round = 1; round <= 2; round++) {
                int total = round * paid;
                Await.until(
                                () -> http.get(hook + "/status"),
                                got -> Integer.parseInt(got.at("/delivered")) >= total
                                        && got.at("/pending").equals("0"))
                        .has("/lag_seconds", "0")
                        .has("/expired", "0");
                assertEquals(
                        wanted,
                        received.stream()
                                .map(id -> id.replaceAll("msg_.*_(.*)_(.*)_.*", "$1:$2"))
                                .sorted()
                                .toList());
                received.clear();
                http.post(hook + "/rewind", "{\"position\":\"1:9999\"}")
                        .expect(400)
                        .has("/code", "unknown-position");
                http.post(hook + "/rewind", "{\"position\":\"" + position + "\"}")
                        .expect(200);
            }
        } finally {
            receiver.stop(0);
        }
    }

    @Test
    void keysUsersAndTheirListsStay() throws IOException {
        try (LocalNode node = start()) {
            http = node.client();
            String key = http.post("/v1/keys", "{\"name\":\"k\",\"grants\":[\"read\",\"write\",\"operate\"]}")
                    .expect(201)
                    .at("/key");
            http = http.withKey(key);
            for (int i = 0; i < 3; i++) {
                http.post("/v1/keys", "{\"name\":\"k\",\"grants\":[\"wallet:read\"]}")
                        .expect(201);
                http.put("/v1/webhooks/w" + i, "{\"url\":\"http://127.0.0.1:9/\",\"events\":[\"none\"]}")
                        .expect(201);
            }
            http.post("/v1/users/u/sign-out", "{}").expect(200);
            assertTrue(page("/v1/audit/actions").json().path("actions").size() >= 3);
            List<String> reads = new ArrayList<>(List.of("/v1/users/u/access"));
            for (String list : List.of("/v1/keys", "/v1/webhooks", "/v1/audit/actions")) {
                reads.add(list + "?cursor=" + page(list + "?limit=1").at("/next_cursor"));
            }
            List<String> before =
                    reads.stream().map(read -> page(read).expect(200).body()).toList();
            Splits.split(http, "money", 2);
            assertEquals(before, reads.stream().map(read -> page(read).body()).toList());
        }
    }

    /** One topic is exported all along, and the other one only from after the splits. */
    @Test
    @Tag("release")
    @Tag("kafka")
    void kafkaGetsEveryEventOnceAndInTheOrderOfItsKey() throws Exception {
        try (Kafka kafka = new Kafka(place.resolve("kafka"), FreePort.next(), FreePort.next())) {
            String servers = "kafka.servers=" + kafka.servers();
            List<String> wanted;
            try (LocalNode node = start(servers, "wallet.events.topic=facts")) {
                http = node.client();
                Splits.crowd(http, IDLE);
                open();
                for (int count : List.of(2, 4)) {
                    pay();
                    kafka.read("facts", IDLE + paid);
                    pay();
                    Splits.split(http, "money", count);
                }
                pay();
                Splits.awaitArchival(http);
                wanted = positions(rows(ALL + "&types=account.opened,transfer.succeeded", 1_000, ""));
                assertExported(wanted, kafka.read("facts", wanted.size()));
            }
            try (LocalNode node = start(servers, "wallet.topic=late")) {
                http = node.client();
                List<ConsumerRecord<String, String>> late = kafka.read("late", IDLE + ACCOUNTS + 1 + 2 * paid);
                assertExported(
                        late.stream()
                                .map(one -> json(one.value()).path("position").asText())
                                .toList(),
                        late);
            }
        }
    }

    private static void assertExported(List<String> wanted, List<ConsumerRecord<String, String>> records) {
        assertEquals(
                wanted.stream().sorted().toList(),
                records.stream()
                        .map(one -> json(one.value()).path("position").asText())
                        .sorted()
                        .toList());
        assertEquals(
                records.size(),
                records.stream().map(one -> one.key() + one.value()).distinct().count());
        // The first split stripes the bank, whose records then come from all partitions at once.
        Map<String, Map<Integer, Long>> newest = new HashMap<>();
        for (ConsumerRecord<String, String> one : records) {
            String[] position = json(one.value()).path("position").asText().split(":", 2);
            int partition = Integer.parseInt(position[0]);
            long sequence = Long.parseLong(position[1]);
            Map<Integer, Long> ofKey = newest.computeIfAbsent(one.key(), key -> new HashMap<>());
            ofKey.forEach(
                    (other, seen) -> assertTrue(seen <= sequence || !Lineage.descends(other, partition), one.value()));
            ofKey.put(partition, sequence);
        }
    }

    private void assertEveryCutLeadsToTheRest() {
        List<JsonNode> all = rows(ALL, 1_000, "");
        List<String> positions = positions(all);
        assertEquals(
                positions.stream()
                        .sorted(Comparator.comparingInt(SplitReadersIT::generation))
                        .toList(),
                positions);
        for (int i = 0; i < all.size(); i += 9) {
            assertEquals(
                    positions.subList(i + 1, all.size()),
                    positions(rows(ALL + "&from=" + all.get(i).path("cut").asText(), 1_000, "")));
        }
    }

    private static void assertStreamed(List<String> wanted, OpenEvents stream) {
        assertSameEvents(
                wanted,
                positions(stream.read(wanted.size()).stream()
                        .map(SplitReadersIT::json)
                        .toList()));
    }

    /** The partitions of one generation may be merged in another order. */
    private static void assertSameEvents(List<String> wanted, List<String> got) {
        Comparator<String> byPartition = Comparator.comparing(position -> position.split(":", 2)[0]);
        assertEquals(
                wanted.stream().sorted(byPartition).toList(),
                got.stream().sorted(byPartition).toList());
        assertEquals(
                got.stream()
                        .sorted(Comparator.comparingInt(SplitReadersIT::generation))
                        .toList(),
                got);
    }

    private String lastOf(int partition) {
        return positions(rows(ALL, 1_000, "")).stream()
                .filter(one -> one.startsWith(partition + ":"))
                .reduce((one, later) -> later)
                .orElseThrow()
                .split(":", 2)[1];
    }

    private static int generation(String position) {
        return Lineage.generation(Integer.parseInt(position.split(":", 2)[0]));
    }

    private static List<String> positions(List<JsonNode> rows) {
        return rows.stream().map(row -> row.path("position").asText()).toList();
    }

    private List<JsonNode> rows(String list, int limit, String cursor) {
        List<JsonNode> rows = new ArrayList<>();
        String next = cursor;
        do {
            JsonNode page = page(list + "&limit=" + limit + (next.isEmpty() ? "" : "&cursor=" + next))
                    .expect(200)
                    .json();
            page.elements().next().forEach(rows::add);
            next = page.path("next_cursor").asText("");
        } while (!next.isEmpty());
        return rows;
    }

    private Got page(String path) {
        return http.startGet(path, "Accept", "application/json").join();
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private LocalNode start(String... settings) throws IOException {
        return new LocalNode(place.resolve("data"), List.of(settings));
    }

    private void open() {
        http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
        for (int i = 0; i < ACCOUNTS; i++) {
            http.put("/v1/accounts/a" + i, "{\"currency\":\"USD\",\"overdraft_limit\":\"1000.00\"}")
                    .expect(201);
        }
    }

    private void pay() {
        for (int i = 0; i < 2 * ACCOUNTS; i++, paid++) {
            String from = i % 4 == 0 ? "bank" : "a" + i % ACCOUNTS;
            String body = Bodies.transfer(from, "a" + (i + 1 + i / ACCOUNTS) % ACCOUNTS, "1.00", "t" + paid);
            http.post("/v1/transfers", body.replace("}", ",\"reference\":\"order\"}"))
                    .expect(200);
        }
        Await.until(() -> http.get("/v1/audit/in-transit").at("/total").equals("0"));
    }

    private int volume(String after) {
        return page("/v1/audit/transfer-volume?consistency=strong&from=2020-01-01T00:00:00Z" + after)
                .expect(200)
                .json()
                .findValues("count")
                .stream()
                .mapToInt(JsonNode::asInt)
                .sum();
    }

    private void assertEveryTransferCountsOnce(String firstCut) {
        assertEquals(paid, rows(TRANSFERS, 1_000, "").size());
        assertEquals(paid, rows(TRANSFERS + "&reference=order", 1_000, "").size());
        assertEquals(paid, volume(""));
        assertEquals(paid - 2 * ACCOUNTS, volume("&after=" + firstCut));
    }

    private void assertOddCutsEnd() {
        for (String position : List.of("1:9999", "12001:5")) {
            page(ALL + "&from=" + position).expect(400).has("/code", "unknown-position");
        }
        List<String> own = positions(rows("/v1/audit/journal?to=4002:" + lastOf(4002), 5, ""));
        assertEquals(
                List.of("4002"),
                own.stream().map(one -> one.split(":", 2)[0]).distinct().toList());
    }

    /** Answers with {@code status}, and keeps the ids of the messages that it accepts. */
    private static HttpServer receiver(AtomicInteger status, List<String> received) throws IOException {
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            int answer = status.get();
            if (answer == 204) {
                received.add(exchange.getRequestHeaders().getFirst("webhook-id"));
            }
            exchange.sendResponseHeaders(answer, -1);
            exchange.close();
        });
        receiver.start();
        return receiver;
    }
}
