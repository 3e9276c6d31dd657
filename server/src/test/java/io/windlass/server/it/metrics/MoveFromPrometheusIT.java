package io.windlass.server.it.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.production.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page "Move from Prometheus" with a real Prometheus and a real Alertmanager. */
@Tag("full")
class MoveFromPrometheusIT {
    private static final String PAGE = """
            disk_used{disk="a"} %1$d
            disk_used{disk="c"} %1$d
            # TYPE wait histogram
            wait_bucket{le="1"} 8
            wait_bucket{le="+Inf"} 10
            # TYPE debug_calls gauge
            debug_calls 1
            """;

    private final long start = System.currentTimeMillis() / 1_000;

    @TempDir
    private Path directory;

    private MovedSetup old;
    private Client node;

    /** Three series of yesterday, more than one read may have, and two samples of last week. */
    private String history() {
        StringBuilder text = new StringBuilder();
        for (String labels : List.of("", "{env=\"prod\"}", "{env=\"test\",site=\"home\"}")) {
            for (int i = 0; i < 1_200; i++) {
                long time = start - MovedSetup.DAY_SECONDS + 10L * i;
                text.append("orders_total" + labels + " " + (i + labels.length()) % 500);
                text.append(" " + time + "\n");
            }
        }
        long week = start - 7 * MovedSetup.DAY_SECONDS;
        return text + "ancient 1 " + week + "\nancient 2 " + (week + 1) + "\n";
    }

    @Test
    void bothGiveTheSameAnswersAndSendTheSameNotifications() throws IOException {
        try (MovedSetup setup = new MovedSetup(directory);
                RunningServer server = Launch.on(directory.resolve("node"))
                        .with("http.url=http://node")
                        .start()) {
            old = setup;
            old.page = PAGE.formatted(50) + "gone 1\n";
            old.start(history());
            node = server.awaitReady().client();
            Await.untilAsserted(() -> assertEquals(1, ofPrometheus("gone", "").size()));
            old.page = PAGE.formatted(60);
            Await.untilAsserted(() -> assertEquals(List.of(), ofPrometheus("gone", "")));

            refusalsAreNamed();
            String settled = "disk_used offset 3s == 60";
            Await.untilAsserted(() -> assertEquals(2, ofPrometheus(settled, "").size()));
            String cutover = move().getString("to");
            pastIsTheSame(cutover);
            notificationsAreTheSame();
            silencesAreCopied();

            assertEquals(cutover, move().getString("to"));
            pastIsTheSame(cutover);
        }
    }

    private VerbRun verb(String... arguments) {
        Stream<String> first = Stream.of("import", "--target", "" + node.base(), "http://" + old.prometheus);
        return VerbRun.of(Stream.concat(first, Stream.of(arguments)).toArray(String[]::new));
    }

    private String login() {
        return "--source-login-file=" + directory.resolve("secrets/login");
    }

    private void refusalsAreNamed() {
        node.put("/v1/retention", "{\"raw_days\":3,\"minute_days\":3,\"hour_days\":3}")
                .expect(200);
        verb().refused(1, "--source-login-file");
        verb("" + directory.resolve("rules/disk.yml")).refused(1, "no configuration");
        verb("--flip").refused(2, "--flip");
        VerbRun ancient = verb(login(), "--match=ancient", "--match=orders_total{env=\"prod\"}");
        assertEquals(1, ancient.exit(), ancient.errors());
        assertTrue(ancient.errors().contains("not imported: 2 samples are older"), ancient.errors());
        assertTrue(ancient.output().startsWith("samples=1202 "), ancient.output());
    }

    /** Returns the result of the history. */
    private JsonObject move() {
        VerbRun run = verb(
                        login(),
                        "--json",
                        "--from=" + Instant.ofEpochSecond(start - 2 * MovedSetup.DAY_SECONDS),
                        directory.resolve("prometheus.yml").toString(),
                        directory.resolve("alertmanager.yml").toString())
                .done();
        assertEquals(1, run.errors().lines().count(), run.errors());
        assertTrue(run.errors().contains("is imported as le=~\"1|1[.]0\""), run.errors());
        return new JsonObject(run.output()
                .lines()
                .filter(line -> line.contains("samples"))
                .findFirst()
                .orElseThrow());
    }

    /** A scrape that runs during the cutover may be missing. */
    private void pastIsTheSame(String cutover) {
        String before = Instant.parse(cutover).minusSeconds(2).toString();
        for (String query : List.of(
                "orders_total[2d]",
                "resets(orders_total[2d])",
                "last_over_time(gone[1h])",
                "{job=\"shop\",le=\"\"}[1h]",
                "count by (__name__) ({job=\"shop\"})")) {
            List<String> expected = ofPrometheus(query, before);
            assertFalse(expected.isEmpty(), query);
            assertEquals(expected, ask(node.base().toString(), query, before), query);
        }
    }

    private void notificationsAreTheSame() {
        old.page = PAGE.formatted(95);
        awaitNotifications(2);
        String time = Instant.now().toString();
        for (String query : List.of(
                "{__name__=~\"up|.*disk.*|debug.*\",job=\"shop\"}",
                "ALERTS",
                "histogram_quantile(0.5, wait_bucket)",
                "last_over_time(job:quick[3s])",
                "count(last_over_time(wait_bucket[1h]))")) {
            assertEquals(ofPrometheus(query, time), ask(node.base().toString(), query, time));
        }
        old.page = PAGE.formatted(60);
        awaitNotifications(3);
    }

    private void silencesAreCopied() {
        String script = """
                amtool silence add disk=z -a ann -c repair --alertmanager.url=OLD
                amtool silence query -o json --alertmanager.url=OLD |
                  amtool silence import --alertmanager.url=NODE
                """;
        Commands.run(
                directory,
                "sh",
                "-ec",
                script.replace("OLD", "http://" + old.manager).replace("NODE", "" + node.base()));
        node.get("/api/v2/silences").has("/0/comment", "repair").has("/0/matchers/0/value", "z");
    }

    private void awaitNotifications(int count) {
        Await.until(
                () -> List.of(old.fromManager, old.fromNode),
                both -> both.stream().allMatch(one -> one.size() >= count));
        assertEquals(
                old.fromManager.stream().sorted().toList(),
                old.fromNode.stream().sorted().toList());
    }

    private List<String> ofPrometheus(String query, String time) {
        return ask("http://" + MovedSetup.LOGIN + "@" + old.prometheus, query, time);
    }

    /** The series of an answer, sorted. */
    private List<String> ask(String address, String query, String time) {
        String answer = Commands.run(
                directory,
                "curl",
                "-sSf",
                address + "/api/v1/query?time=" + time,
                "--data-urlencode",
                "query=" + query);
        return new JsonObject(answer)
                .getJsonObject("data").getJsonArray("result").stream()
                        .map(Object::toString)
                        .sorted()
                        .toList();
    }
}
