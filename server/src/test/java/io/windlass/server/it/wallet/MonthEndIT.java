package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reports of a closed month on a real node, with its snapshots and its index of value dates. */
class MonthEndIT {
    private static final int USERS = 120;
    private static final String DATED = ",\"value_date\":\"2020-02-29\"}";
    private static final String FEBRUARY = "value_date=2020-02-29";

    @TempDir
    private Path data;

    private int batches;

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void reportsStayAsTheyWereAfterARestartAndWithoutTheirSnapshots(int partitions) throws IOException {
        Launch launch =
                Launch.on(data).with("groups.money.partitions=" + partitions).with("snapshot.events=1000");
        Map<String, String> sent = new HashMap<>();
        try (RunningServer server = launch.startReady()) {
            Client http = server.client();
            http.put("/v1/accounts/bank", "{\"currency\":\"USD\",\"kind\":\"external\",\"metadata\":null}")
                    .expect(201);
            for (int user = 0; user < USERS; user++) {
                http.put("/v1/accounts/u" + user, "{\"currency\":\"USD\",\"overdraft_limit\":\"500.0000\"}")
                        .expect(201);
            }
            pay(http, "dated-batch", DATED, "bank", 1);
            Await.untilAsserted(() -> {
                pay(http, "batch", "}", "", 20);
                assertEquals(
                        partitions,
                        http.get("/metrics")
                                .body()
                                .lines()
                                .filter(line -> line.contains("ValueDatesIndexed"))
                                .count());
            });
            dateThroughTheStages(http);
            http.post("/v1/holds", Bodies.transfer("u1", "u2", "3.00", "h")).expect(201);
            pay(http, "batch", "}", "", 40);
            keepReports(http, sent);
            http.post("/v1/accounts/u3/limit", "{\"overdraft_limit\":\"900\"}").expect(200);
            pay(http, "dated-batch", DATED, "bank", 1);
            check(http, sent);
        }
        try (RunningServer server = launch.startReady()) {
            check(server.client(), sent);
            server.client().get("/v1/balances/sum?prefix=u&" + FEBRUARY).has("/sums/0/posted", 3 * USERS + ".00");
            damageSnapshots();
            check(server.client(), sent);
        }
    }

    /** Local transfers and Sagas in the stages, each kind between enough others to fill blocks of its own. */
    private void dateThroughTheStages(Client http) {
        pay(http, "dated-batch", DATED, "bank", 1);
        pay(http, "batch", ",\"description\":null,\"reference\":null,\"metadata\":null}", "", 10);
        pay(http, "dated-batch", DATED, "", 1);
        pay(http, "batch", "}", "", 10);
        pay(http, "batch", ",\"metadata\":{\"date\":\"2020-02-01\"}}", "", 1);
    }

    private static void keepReports(Client http, Map<String, String> sent) {
        Await.untilAsserted(() -> http.get("/v1/audit/in-transit").has("/total", "0"));
        http.get("/v1/audit/trial-balance?" + FEBRUARY)
                .has("/totals/0/posted_customers", 2 * USERS + ".00")
                .has("/totals/0/in_transit", "0.00");
        // Each user has got 1.00 twice from the bank, and twice from a neighbour, and has paid the other one twice.
        assertEquals(
                6,
                http.get("/v1/accounts/u5/statement?last_" + FEBRUARY)
                        .json()
                        .path("rows")
                        .size());
        for (String path : List.of(
                "/v1/audit/trial-balance?",
                "/v1/audit/trial-balance?" + FEBRUARY + "&",
                "/v1/balances/sum?prefix=u&")) {
            Got now = http.get(path.substring(0, path.length() - 1)).expect(200);
            sent.put(path + "cut=" + now.at("/cut"), now.body());
        }
        String statement = "/v1/accounts/bank/statement?last_" + FEBRUARY + "&limit=1000&at_time="
                + http.get("/v1/accounts/bank/balance").at("/time");
        sent.put(
                statement,
                http.get(statement).has("/closing/balance", -2 * USERS + ".00").body());
    }

    private static void check(Client http, Map<String, String> sent) {
        sent.forEach((path, body) -> assertEquals(body, http.get(path).body(), path));
    }

    /** Each user gets 1.00 so many times, from {@code payer} or else from a neighbour. */
    private void pay(Client http, String route, String end, String payer, int times) {
        String prefix = "b" + batches++ + "-";
        String items = IntStream.range(0, times * USERS)
                .mapToObj(i -> Bodies.transfer(
                                payer.isEmpty() ? "u" + (i + 1) % USERS : payer, "u" + i % USERS, "1.0000", prefix + i)
                        .replace("}", end))
                .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
        Await.untilAsserted(() -> assertEquals(
                times * USERS, http.post("/v1/transfers/" + route, items).body().split("SUCCEEDED", -1).length - 1));
    }

    private void damageSnapshots() throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            List<Path> parts =
                    files.filter(file -> file.toString().endsWith(".part")).toList();
            assertFalse(parts.isEmpty());
            for (Path part : parts) {
                Files.write(part, new byte[1]);
            }
        }
    }
}
