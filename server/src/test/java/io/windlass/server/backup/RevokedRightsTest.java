package io.windlass.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.edge.disk.DirectoryStore;
import io.windlass.server.LocalNode;
import io.windlass.server.PlacedNodes;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore goes back before some revocations, which a later backup has. A split lies between them. */
class RevokedRightsTest {
    private static final KeySecret OWNER = KeySecret.draw(new SecureRandom());
    private static final List<String> SETTINGS = List.of(
            "systems=wallet",
            "http.keys="
                    + OWNER.key("0", "read+write+operate", Systems.IN_GRANTS)
                            .orElseThrow()
                            .line());

    /** Their sign-outs take more than one frame. */
    private static final int CROWD = 600;

    @TempDir
    private static Path place;

    private static List<String> ended;
    private static List<String> valid;
    private static String rotated;
    private static String firstId;
    private static String afterSplit;

    @BeforeAll
    static void revokeBetweenTwoBackups() throws IOException {
        try (LocalNode node = new LocalNode(place.resolve("data"), SETTINGS)) {
            Client owner = as(node, OWNER.text());
            String deleted = key(owner);
            String expired = key(owner);
            rotated = key(owner);
            ended = List.of(deleted, expired, token(owner, "ann"), token(as(node, deleted), "ben"));
            valid = List.of(rotated, key(owner), token(owner, "ben"));
            firstId = backUp("sound", "--incremental").getString("id");
            backUp("damaged", "--incremental");

            owner.post(pathOf(expired) + "/expire", "{}").expect(200);
            Splits.split(owner, "money", 2);
            String later = Await.until(() -> key(owner), text -> !text.isEmpty());
            afterSplit = owner.get(pathOf(later)).expect(200).at("/created_at");
            owner.delete(pathOf(later)).expect(200);
            owner.delete(pathOf(deleted)).expect(200);
            owner.post(pathOf(rotated) + "/expire", "{\"expires_at\":\"2100-01-01T00:00:00Z\"}")
                    .expect(200);
            IntStream.range(0, CROWD)
                    .parallel()
                    .forEach(i ->
                            owner.post("/v1/users/u" + i + "/sign-out", "{}").expect(200));
            owner.post("/v1/users/ann/sign-out", "{}").expect(200);
        }
        backUp("sound");
        backUp("damaged");
        backUp("single");
    }

    @Test
    void anOlderBackupGetsTheRevocationsOfTheNewest() throws IOException {
        VerbRun run = restore("sound", "older", "--id", firstId);

        assertRevoked("older");
        assertEquals(CROWD + 4, run.json().getInteger("repeated_revocations"));
    }

    @Test
    void aPointInTimeKeepsTheRevocationsAfterIt() throws IOException {
        restore("single", "past", "--time", afterSplit);

        assertRevoked("past");
    }

    @Test
    void aNodeThatJoinsTheRestoredOneNeverTakesARevokedKey() throws IOException {
        restore("sound", "cluster/1", "--id", firstId);

        try (PlacedNodes nodes = new PlacedNodes(place.resolve("cluster"), 2, SETTINGS.toArray(String[]::new))) {
            Client http = nodes.client(2);
            for (String one : ended) {
                Await.until(() -> http.withKey(one).get("/v1/whoami"), got -> got.status() != 503)
                        .expect(401);
            }
        }
    }

    @Test
    void aDamagedLaterBackupIsNamedAndStopsNoRestore() throws IOException {
        Repository repository = new Repository(new DirectoryStore(place.resolve("damaged")));
        StoredBackup older = repository.open(repository.ids().get(1));
        List<String> needed = older.chunks().values().stream()
                .flatMap(List::stream)
                .map(chunk -> chunk.sha256())
                .toList();
        try (Stream<Path> chunks = Files.list(place.resolve("damaged/chunks"))) {
            for (Path chunk : chunks.filter(
                            one -> !needed.contains(one.getFileName().toString()))
                    .toList()) {
                Files.delete(chunk);
            }
        }

        VerbRun run = restore("damaged", "without", "--id", older.id());

        assertTrue(run.errors().contains("revocations of " + repository.ids().get(0)), run::toString);
        assertEquals(run.json().getString("money_moment"), run.json().getString("revocations_moment"));
    }

    private static void assertRevoked(String data) throws IOException {
        try (LocalNode node = new LocalNode(place.resolve(data), SETTINGS)) {
            Client owner = as(node, OWNER.text());
            ended.forEach(one -> as(node, one).get("/v1/whoami").expect(401));
            valid.forEach(one -> as(node, one).get("/v1/whoami").expect(200));
            assertTrue(owner.get(pathOf(rotated)).at("/expires_at").startsWith("2100-01-01"));
            as(node, token(owner, "ann")).get("/v1/whoami").expect(200);
        }
        VerbRun.of("replay", "--diff", "--data", place.resolve(data).toString()).done();
        VerbRun.of("replay", "--verify", "--data", place.resolve(data).toString())
                .done();
    }

    private static Client as(LocalNode node, String credentials) {
        return node.client().withKey(credentials);
    }

    private static String key(Client owner) {
        return owner.post("/v1/keys", "{\"name\":\"app\",\"grants\":[\"read\"]}")
                .at("/key");
    }

    private static String pathOf(String key) {
        return "/v1/keys/" + key.split("_", -1)[1];
    }

    private static String token(Client key, String user) {
        return key.post("/v1/tokens?user=" + user, "").expect(201).at("/token");
    }

    private static JsonObject backUp(String to, String... options) {
        return verb(Stream.of("backup", "--data=" + place.resolve("data"), "--to=" + place.resolve(to)), options)
                .json();
    }

    private static VerbRun restore(String from, String data, String... options) {
        return verb(Stream.of("restore", "--from=" + place.resolve(from), "--data=" + place.resolve(data)), options);
    }

    private static VerbRun verb(Stream<String> words, String... options) {
        return VerbRun.of(Stream.of(words, Stream.of(options), Stream.of("--json"))
                        .flatMap(part -> part)
                        .toArray(String[]::new))
                .done();
    }
}
