package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.edge.disk.FileView;
import io.windlass.kernel.log.CommitHint;
import io.windlass.kernel.placement.PlacementFile;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.production.MainFlow;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damages nodes that need keys, and carries out the advice of their messages and of the manual. */
@Tag("release")
@Tag("recovery")
class DamageRemediesIT {
    private static final String SEGMENT = "partitions/1/00000000000000000001.log";
    private static final KeySecret OWNER = KeySecret.draw(new SecureRandom());
    private static final String KEYS = "http.keys="
            + OWNER.key("0", "read+write+score+operate", Systems.IN_GRANTS)
                    .orElseThrow()
                    .line();
    private static final String FIRST = "the-first";

    @TempDir
    private Path directory;

    @Test
    void aDamagedJournalOfMoneyLeavesTheOtherSystemsToTheKeysOfTheSettings() throws IOException {
        Launch launch = Launch.on(directory.resolve("data"))
                .with(KEYS)
                .with("log.segment.bytes=1048576")
                .with("groups.money.partitions=2")
                .withVariable("JDK_JAVA_OPTIONS=-XX:ActiveProcessorCount=2");
        String key;
        try (RunningServer server = launch.startReady()) {
            key = fill(server.client());
            MainFlow.LEADERBOARD.run(owner(server.client()), "a");
            server.kill();
        }
        flip(directory.resolve("data/journal/money-0"), FIRST);
        try (RunningServer server = launch.startReady()) {
            Client owner = owner(server.client());
            Client user = as(owner, key);
            MainFlow.LEADERBOARD.verify(owner, "a");
            for (MainFlow flow : List.of(MainFlow.QUEUE, MainFlow.METRICS)) {
                flow.run(owner, "a");
                Await.untilAsserted(() -> flow.verify(owner, "a"));
            }
            for (Got refusal :
                    List.of(owner.plain().get("/v1/accounts/a0"), user.plain().get("/v1/topics"))) {
                assertTrue(refusal.expect(503).body().contains("journal/money-0"), refusal::body);
            }
            for (String marker : List.of("partitions/1/incomplete", "partitions/2/incomplete")) {
                server.awaitError("so delete " + marker);
                Files.delete(directory.resolve("data").resolve(marker));
            }
            Await.untilAsserted(() -> MainFlow.WALLET.verify(user, FIRST));
        }
    }

    @Test
    void aKeyStaysRevokedIfOnePartitionCannotReadItsRevocation() throws IOException {
        List<String> settings = List.of(KEYS, "groups.money.partitions=2");
        String key;
        try (LocalNode node = new LocalNode(directory, settings)) {
            Client owner = owner(node.client());
            key = fill(owner);
            owner.delete("/v1/keys/" + owner.get("/v1/keys").at("/keys/0/key_id"))
                    .expect(200);
        }
        flip(directory.resolve(SEGMENT), "filler-7");
        try (LocalNode node = new LocalNode(directory, settings)) {
            owner(node.client()).get("/v1/topics").expect(200);
            Client user = as(node.client(), key);
            assertTrue(user.plain().get("/v1/topics").expect(503).body().contains(SEGMENT));
            flip(directory.resolve(SEGMENT), "giller-7");
            Await.untilAsserted(() -> user.get("/v1/topics").expect(401));
        }
    }

    @Test
    void aLastWriteThatNothingShowsAsCommittedIsCutWithAWarning() throws IOException {
        Path data = directory.resolve("data");
        try (LocalNode node = new LocalNode(data, List.of())) {
            node.client()
                    .put("/v1/accounts/the-last", Bodies.account("customer"))
                    .expect(201);
        }
        flip(data.resolve(SEGMENT), "the-last");
        Files.write(data.resolve("partitions/1/commit-hint"), CommitHint.file(1));
        try (RunningServer server =
                Launch.on(data).with("log.segment.bytes=1048576").startReady()) {
            server.awaitError(SEGMENT + " is cut at offset");
            assertTrue(server.client().get("/metrics").body().contains("windlass_log_cuts_total{partition=\"1\"} 1"));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "2, true"})
    void aDamagedLastWriteThatWasAcknowledgedIsNotCut(int partitions, boolean isKilled) throws IOException {
        Path data = directory.resolve("data");
        Launch launch = Launch.on(data)
                .with("log.segment.bytes=1048576")
                .with("groups.money.partitions=" + partitions)
                .withVariable("JDK_JAVA_OPTIONS=-XX:ActiveProcessorCount=2");
        String path = "/v1/accounts/the-last";
        String segment;
        try (RunningServer server = launch.startReady()) {
            server.client().put(path, Bodies.account("customer")).expect(201);
            segment = "partitions/"
                    + server.client().get(path + "/balance").at("/position").charAt(0) + "/00000000000000000001.log";
            if (isKilled) {
                server.kill();
            } else {
                server.terminate();
            }
        }
        flip(data.resolve(segment), "the-last");
        if (partitions > 1) {
            flip(data.resolve("journal/money-0"), "the-last");
        }
        try (RunningServer server = launch.startReady()) {
            assertTrue(server.client().plain().get(path).expect(503).body().contains("damaged log"));
            assertTrue(server.client().get("/metrics").body().contains("journal_cuts_total " + (partitions - 1)));
        }
    }

    @Test
    void twoReplicasThatCannotStartRepairTheirLogsFromTheThird() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, KEYS, "peers.replicas=3")) {
            String key = fill(nodes.client(3));
            awaitWhole(nodes, key);
            List.of(1, 2, 3).forEach(nodes::stop);
            flip(nodes.data(1).resolve(SEGMENT), FIRST);
            flip(nodes.data(2).resolve(SEGMENT), FIRST);
            for (int node = 1; node <= 3; node++) {
                nodes.start(node);
            }
            awaitWhole(nodes, key);
            MainFlow.WALLET.run(owner(nodes.client(1)), "later");
            for (int node = 1; node <= 2; node++) {
                owner(nodes.client(node)).get("/v1/accounts/filler-79").expect(200);
                VerbRun.of("replay", "--data", nodes.data(node).toString(), "--verify")
                        .done();
            }
        }
    }

    @Test
    void oneReplicaThatCannotStartIsRebuiltAndTwoNeedARestore() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, KEYS, "peers.replicas=3")) {
            String key = fill(nodes.client(3));
            awaitWhole(nodes, key);
            nodes.stop(3);
            flip(nodes.data(3).resolve(SEGMENT), "filler-79");
            flip(nodes.data(3).resolve("placement/current"), "3");
            nodes.start(3);
            awaitWhole(nodes, key);
            assertFalse(PlacementFile.isDamaged(new FileView(nodes.data(3))));

            List.of(1, 2, 3).forEach(nodes::stop);
            flip(nodes.data(1).resolve(SEGMENT), FIRST);
            flip(nodes.data(2).resolve(SEGMENT), FIRST);
            String copy = directory.resolve("copy").toString();
            VerbRun.of("backup", "--data", nodes.data(1).toString(), "--to", copy)
                    .refused(3, SEGMENT);
            VerbRun.of("backup", "--data", nodes.data(3).toString(), "--to", copy)
                    .done();
            for (int node = 1; node <= 3; node++) {
                Files.move(nodes.data(node), directory.resolve("old-" + node));
            }
            VerbRun.of("restore", "--from", copy, "--data", nodes.data(1).toString())
                    .done();
            for (int node = 1; node <= 3; node++) {
                nodes.start(node);
            }
            awaitWhole(nodes, key);
        }
    }

    @Test
    void ofTwoDamagedReplicasThatRunOneNeedsANewDisk() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, KEYS, "peers.replicas=3")) {
            String key = fill(nodes.client(3));
            awaitWhole(nodes, key);
            nodes.stop(3);
            for (int node = 1; node <= 2; node++) {
                flip(nodes.data(node).resolve(SEGMENT), FIRST);
                String refusal = as(nodes.client(node), key)
                        .plain()
                        .get("/v1/events")
                        .expect(503)
                        .body();
                assertTrue(refusal.contains(SEGMENT), refusal);
            }
            Await.untilAsserted(() -> owner(nodes.client(1)).get("/v1/cluster").has("/partitions/0/missing/2", "3"));
            VerbRun.of("replay", "--data", nodes.data(3).toString(), "--verify").done();
            nodes.start(3);
            Await.untilAsserted(() -> owner(nodes.client(3)).get("/v1/cluster").has("/partitions/0/leader", "3"));
            MainFlow.WALLET.run(owner(nodes.client(3)), "later");
            nodes.stop(1);
            Files.move(nodes.data(1), directory.resolve("old"));
            nodes.start(1);
            awaitWhole(nodes, key);
            VerbRun.of("replay", "--data", nodes.data(2).toString(), "--verify").done();
        }
    }

    private static void awaitWhole(PlacedNodes nodes, String key) {
        for (int node = 1; node <= 3; node++) {
            Client http = nodes.client(node);
            Await.untilAsserted(() -> {
                http.get("/health/ready").expect(200);
                owner(http).get("/v1/cluster").expect(200).has("/partitions/0/missing/0", "");
                MainFlow.WALLET.verify(as(http, key), FIRST);
            });
        }
    }

    /** Returns a key that is on the log. */
    private static String fill(Client http) {
        Client owner = owner(http);
        String key = owner.post(
                        "/v1/keys", "{\"name\":\"app\",\"grants\":[\"wallet:read\",\"wallet:write\",\"queue:read\"]}")
                .expect(201)
                .at("/key");
        MainFlow.WALLET.run(owner, FIRST);
        // Moves those frames out of the last block, which a node writes again.
        for (int i = 0; i < 80; i++) {
            owner.put("/v1/accounts/filler-" + i, Bodies.account("customer")).expect(201);
        }
        return key;
    }

    private static Client owner(Client http) {
        return as(http, OWNER.text());
    }

    private static Client as(Client http, String key) {
        return http.withKey(key);
    }

    private static void flip(Path path, String text) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rws")) {
            file.seek(Files.readString(path, StandardCharsets.ISO_8859_1).indexOf(text));
            file.write(text.charAt(0) ^ 1);
        }
    }
}
