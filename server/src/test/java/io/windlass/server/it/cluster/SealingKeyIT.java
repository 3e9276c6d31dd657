package io.windlass.server.it.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.kernel.ports.Sealing;
import io.windlass.server.PlacedNodes;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agreement of nodes on the key that seals, and the tokens of a cluster and its restored copy. */
@Tag("full")
class SealingKeyIT {
    private static final String FIRST = "a".repeat(32);
    private static final String SECOND = "b".repeat(32);

    private final KeySecret owner = KeySecret.draw(new Random(1));
    private final String keys = "http.keys="
            + owner.key("0", "read+write+operate", Systems.IN_GRANTS)
                    .orElseThrow()
                    .line();

    @TempDir
    private Path place;

    @Test
    void aKeySealsOnlyOnceEveryNodeBeginsWithItAndTokensOutliveEachChange() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(place, 3, keys, "groups.money.partitions=1")) {
            Await.untilAsserted(() -> owner(nodes, 1).get("/v1/info").has("/format", "6"));
            String token = token(owner(nodes, 1));
            restart(nodes, 1, FIRST);
            restart(nodes, 2, FIRST);
            assertTrue(
                    nodes.log(2).stream().anyMatch(line -> line.contains("the nodes [3] differ")),
                    nodes.log(2)::toString);
            store(owner(nodes, 1), "beforeall").expect(201);
            assertTrue(check(nodes).contains("WARN  sealing (node 1)"));

            restart(nodes, 3, FIRST);
            Await.until(() -> check(nodes).contains("ok    sealing"));
            store(owner(nodes, 1), "underfirst").expect(201);
            restart(nodes, 1, SECOND + "," + FIRST);
            restart(nodes, 2, SECOND + "," + FIRST);
            store(owner(nodes, 1), "stillfirst").expect(201);
            assertFalse(data(nodes).contains(id(SECOND)));

            restart(nodes, 3, SECOND + "," + FIRST);
            Await.until(() -> data(nodes).contains(id(SECOND)));
            for (int node = 1; node <= 3; node++) {
                nodes.client(node).withKey(token).get("/v1/whoami").expect(200);
            }
            String data = data(nodes);
            assertEquals(
                    List.of("beforeall"),
                    Stream.of("beforeall", "underfirst", "stillfirst")
                            .filter(name -> data.contains(":hush" + name))
                            .toList());
        }
    }

    @Test
    void aNodeThatHasLostTheKeyStoresNothingInTheClear() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(place, 3, keys, "secrets.keys=" + FIRST)) {
            Await.until(() -> check(nodes).contains("ok    sealing"));
            restart(nodes, 1, "");
            store(owner(nodes, 2), "kept").expect(201);
            Client keyless = owner(nodes, 1).plain();

            for (Got refused : List.of(
                    store(keyless, "lost"),
                    keyless.post("/v1/webhooks/kept/secret", "{}", "Idempotency-Key", "k-1"),
                    keyless.put("/v1/psp/stripe", "{\"secret_key\":\"sk_test_1\"}"),
                    keyless.send(
                            "PUT",
                            "/v1/risk/rules",
                            "{\"service_url\":\"http://u:p@%s/\"}"
                                    .formatted(keyless.base().getAuthority()),
                            "If-Match",
                            "*"),
                    keyless.put("/v1/receivers/r", "{\"email\":{\"to\":[\"ops@example.org\"]}}"),
                    keyless.post("/v1/tokens?user=ann", ""))) {
                assertTrue(refused.expect(503).body().contains("lacks the key " + id(FIRST)), refused.body());
            }
            assertTrue(check(nodes).contains("WARN  sealing (node 1)"));
        }
    }

    @Test
    void aRestoredCopySignsNothingThatItsSourceAcceptsAndTakesEarlierTokens() throws IOException {
        Launch source = Launch.on(place.resolve("source")).with(keys).with("secrets.keys=" + FIRST);
        String earlier;
        try (RunningServer node = source.startReady()) {
            earlier = token(node.client().withKey(owner.text()));
        }
        VerbRun.of("backup", "--data", place + "/source", "--to", place + "/backup")
                .done();
        VerbRun.of("restore", "--from", place + "/backup", "--data", place + "/1")
                .done();

        try (RunningServer node = source.startReady();
                PlacedNodes copy = new PlacedNodes(place, 3, keys, "secrets.keys=" + FIRST)) {
            for (int number = 1; number <= 3; number++) {
                String later = token(owner(copy, number));
                node.client().withKey(later).get("/v1/whoami").expect(401);
                copy.client(number).withKey(later).get("/v1/whoami").expect(200);
                copy.client(number).withKey(earlier).get("/v1/whoami").expect(200);
            }
        }
    }

    private Client owner(PlacedNodes nodes, int number) {
        return nodes.client(number).withKey(owner.text());
    }

    private static String token(Client owner) {
        return owner.post("/v1/tokens?user=ann", "").expect(201).at("/token");
    }

    /** Stores a password in a webhook that is never called. */
    private static Got store(Client owner, String name) {
        return owner.put(
                "/v1/webhooks/" + name, """
                {"url":"http://u:hush%s@%s/","events":["never.sent"]}""".formatted(name, owner.base().getAuthority()));
    }

    private static void restart(PlacedNodes nodes, int number, String sealingKeys) throws IOException {
        nodes.stop(number);
        nodes.start(number, "secrets.keys=" + sealingKeys);
        nodes.client(number);
    }

    private String check(PlacedNodes nodes) {
        return VerbRun.with(
                        Map.of("WINDLASS_KEY", owner.text()),
                        "check",
                        nodes.client(1).base().toString())
                .output();
    }

    private static String id(String key) {
        return new Sealing(List.of(key), Optional::empty).firstKey();
    }

    /** The log of the first partition on the first node. */
    private static String data(PlacedNodes nodes) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(nodes.data(1).resolve("partitions/1"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, ISO_8859_1));
            }
        }
        return all.toString();
    }
}
