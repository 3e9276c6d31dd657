package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.disk.FileView;
import io.windlass.kernel.log.CommitHint;
import io.windlass.server.LocalNode;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.ShortLived;
import io.windlass.server.simulation.harness.SourceMutant;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A planted bug: a build that rounds fees down meets an order of 30.20 at 2.5%, whose fee was 0.76. */
@Tag("payment")
@Tag("full")
class ChangedRoundingIT {
    private static final String PAYMENT = "verticles/payment/src/main/java/io/windlass/features/payment/";
    private static final String BALANCE = "/v1/sellers/s/balance";

    @TempDir
    private Path data;

    @TempDir
    private Path classes;

    @Test
    void todaysRoundingShowsInTheDiffAndChangesNoBalance() throws Exception {
        try (LocalNode node = new LocalNode(data, List.of())) {
            sell(node.client());
        }
        VerbRun.of("replay", "--data", data.toString(), "--diff").done();
        String build = roundingDown("provider/Fees.java");

        String report = diff(build);

        assertTrue(report.contains("fee=76") && report.contains("fee=75"), report);
        assertTrue(report.contains("token=***, secret=***"), report);
        assertFalse(report.contains("miss the digest"), report);
        try (RunningServer node = start(build, 0).awaitReady()) {
            node.client().get(BALANCE).has("/payable", "29.44");
        }
    }

    @Test
    void theReleasedRoundingStopsThePartitionUntilItIsAccepted() throws Exception {
        String release = new SourceMutant(
                        "verticles/kernel/src/main/java/io/windlass/kernel/feature/ComputingFeature.java",
                        "format < EventWithResults.FORMAT",
                        "true")
                .compile(Files.createTempDirectory(classes, "release"));
        try (RunningServer node = start(release, 0).awaitReady()) {
            sell(node.client());
            Await.untilAsserted(() -> node.client()
                    .get("/v1/audit/digest?partition=1")
                    .has(
                            "/position",
                            "1:"
                                    + CommitHint.lookDigest(new FileView(data), "partitions/1")
                                            .sequence()));
            node.kill();
        }
        VerbRun.of("replay", "--data", data.toString()).done();
        String build = roundingDown("legacy/ReleasedFees.java");

        String report = diff(build);

        assertTrue(report.contains("the rows miss the digest recorded at 1:"), report);
        int port = Launch.freePort();
        try (RunningServer node = start(build, port)) {
            node.awaitError("stopped again for the same reason");
            assertTrue(node.stderr().contains("a rule has changed"), node::stderr);
            Client http = new Client(URI.create("http://127.0.0.1:" + port)).plain();
            http.get(BALANCE).expect(503);
            String health = http.get("/health/ready").expect(503).body();
            assertTrue(health.contains("another digest at 1:"), health);
            assertEquals(1, accept("1").exit());
        }
        accept("7").refused(2, "one of the partitions");
        accept("1").done();
        try (RunningServer node = start(build, 0).awaitReady()) {
            // The replay gives the seller 29.45 in its own sums, until its conversion takes the ledger's balance.
            Await.untilAsserted(() -> node.client().get(BALANCE).has("/payable", "29.44"));
        }
    }

    private VerbRun accept(String partition) {
        return VerbRun.of("replay", "--data", data.toString(), "--accept", partition);
    }

    private static void sell(Client http) {
        http.put("/v1/sellers/s", json("{'name':'Books','currency':'USD','fee_percent':'2.5'}"));
        String payment = "{'payment_id':'p','buyer':'b','return_url':'https://shop.example/',"
                + "'orders':[{'order_id':'o','seller_id':'s','amount':'30.20','currency':'USD'}]}";
        URI page = URI.create(http.post("/v1/payments", json(payment)).at("/checkout_url"));
        http.send("POST", page.getPath(), "application/x-www-form-urlencoded", "card_number=4242424242424242");
        Await.untilAsserted(() -> http.get(BALANCE).has("/pending", "30.20"));
        Await.untilAsserted(() -> http.post("/v1/orders/o/delivered", "{}").expect(200));
        Await.untilAsserted(() -> http.get(BALANCE).has("/payable", "29.44"));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private String roundingDown(String source) throws IOException {
        return new SourceMutant(PAYMENT + source, "amount * rate + WHOLE / 2", "amount * rate").compile(classes);
    }

    private String diff(String build) throws Exception {
        Process replay = java(build, "io.windlass.server.Verbs", "replay", "--diff", "--data", data.toString())
                .redirectErrorStream(true)
                .start();
        String report = new String(replay.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(3, replay.waitFor(), report);
        return report;
    }

    private RunningServer start(String build, int port) throws IOException {
        ProcessBuilder node = java(build, "io.windlass.server.Main");
        List.of("data.dir=" + data, "http.port=" + port, "binary.port=0", "log.segment.bytes=1048576")
                .forEach(setting -> node.command().addAll(List.of("--set", setting)));
        return new RunningServer(node.start());
    }

    private static ProcessBuilder java(String classPath, String... arguments) {
        List<String> command = new ArrayList<>(ShortLived.jdk("java", List.of("@" + Project.jvmOptions())));
        command.addAll(List.of("-Dlogback.configurationFile=conf/logging.xml", "-cp", classPath));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(Project.root().toFile());
    }
}
