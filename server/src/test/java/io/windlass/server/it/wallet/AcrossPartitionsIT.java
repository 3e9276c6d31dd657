package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transfers between partitions, as clients of one node with four of them see them. */
class AcrossPartitionsIT {
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f", "g", "h");
    private static final int CYCLES = 3;
    private static final int EACH = 60;
    private static final int RUN = 3_500;
    private static final String IN_DEBT = "{\"currency\":\"USD\",\"overdraft_limit\":\"99999.00\"}";

    @TempDir
    private Path data;

    @Test
    void nothingIsLostOrMadeWhenTheNodeIsKilled() throws IOException {
        List<String> bodies = new ArrayList<>();
        List<String> batches = new ArrayList<>();
        List<String> apart;
        try (RunningServer server = launch().asProcess().startReady()) {
            apart = open(server.client());
            NAMES.forEach(name ->
                    server.client().put("/v1/accounts/run-" + name, IN_DEBT).expect(201));
        }
        for (int cycle = 0; cycle < CYCLES; cycle++) {
            try (RunningServer server = launch().asProcess().startReady()) {
                // given transfers from everybody to everybody that are on their way
                Client http = server.client();
                List<CompletableFuture<Got>> answers = new ArrayList<>();
                for (int i = 0; i < EACH; i++) {
                    String from = i % 2 == 0 ? "bank" : apart.get(i % apart.size());
                    String to = apart.get((i + 1) % apart.size());
                    String body = Bodies.transfer(from, to, "1.00", "k-" + cycle + "-" + i);
                    bodies.add(body);
                    answers.add(http.startPost("/v1/transfers", body));
                }
                answers.get(EACH / 2).join();
                batches.add(batch(cycle));
                startRuns(http, batches.get(cycle));
                // when the process is killed
                server.kill();
            }
        }
        // then each has one outcome, whoever asks how often, and no money is on its way for ever
        try (RunningServer server = launch().startReady()) {
            Client http = server.client();
            for (String body : bodies) {
                Got first = http.post("/v1/transfers", body);
                assertTrue(first.status() == 200 || first.status() == 422, first.body());
                assertEquals(first.body(), http.post("/v1/transfers", body).body());
            }
            checkRuns(http, batches);
        }
    }

    /** Returns when many transfers of the batch are open, or all have ended. */
    private static void startRuns(Client http, String batch) {
        CompletableFuture<Got> answer = http.startPost("/v1/transfers/batch", batch);
        Await.untilAsserted(() -> assertTrue(answer.isDone()
                || http.get("/v1/audit/in-transit").json().path("total").asInt() > EACH));
    }

    /** Sends the batches again; then each of their transfers has paid once. */
    private static void checkRuns(Client http, List<String> batches) {
        batches.forEach(batch -> http.post("/v1/transfers/batch", batch).expect(200));
        rest(http);
        http.get("/v1/accounts/run-a").has("/posted", -CYCLES * RUN + ".00").has("/held", "0.00");
        for (String name : NAMES.subList(1, NAMES.size())) {
            http.get("/v1/accounts/run-" + name).has("/posted", CYCLES * RUN / (NAMES.size() - 1) + ".00");
        }
    }

    /** Transfers from one account to all the others. */
    private static String batch(int cycle) {
        return IntStream.range(0, RUN)
                .mapToObj(i -> Bodies.transfer(
                        "run-a", "run-" + NAMES.get(1 + i % (NAMES.size() - 1)), "1.00", "b-" + cycle + "-" + i))
                .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
    }

    private Launch launch() {
        return Launch.on(data).with("groups.money.partitions=4").with("log.segment.bytes=1048576");
    }

    /** Opens a bank and some accounts; returns one of each partition. */
    private static List<String> open(Client http) {
        http.put("/v1/accounts/bank", Bodies.account("external")).expect(201);
        TreeSet<String> partitions = new TreeSet<>();
        List<String> apart = new ArrayList<>();
        for (String name : NAMES) {
            Got opened =
                    http.put("/v1/accounts/" + name, Bodies.account("customer")).expect(201);
            if (partitions.add(opened.header("Windlass-Position").split(":", 2)[0])) {
                apart.add(name);
            }
        }
        assertTrue(apart.size() > 2, () -> "all in " + partitions);
        return apart;
    }

    /** Fails unless all transfers end soon and the books are even. */
    private static void rest(Client http) {
        Await.untilAsserted(() -> http.get("/v1/audit/in-transit").expect(200).has("/total", "0"));
        http.get("/v1/audit/trial-balance").expect(200).has("/balanced", "true");
    }
}
