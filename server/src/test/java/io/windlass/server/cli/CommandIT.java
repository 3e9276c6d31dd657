package io.windlass.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs that call a node, against one whose keys come from a file and that lacks systems. */
@Tag("full")
class CommandIT {
    @TempDir
    private static Path directory;

    private static RunningServer node;
    private static Map<String, String> variables;
    private static Client http;

    @BeforeAll
    static void start() throws IOException {
        JsonObject owner = VerbRun.of("keys", "new", "0", "read+write+operate", "--json")
                .done()
                .json();
        Path lines = Files.writeString(directory.resolve("lines"), owner.getString("line") + "\r\n");
        Path key = Files.writeString(directory.resolve("key"), owner.getString("key") + "\n");
        node = Launch.on(directory.resolve("data"))
                .withVariable("WINDLASS_HTTP_KEYS_FILE=" + lines)
                .with("systems=hotel,places")
                .with("psp=none")
                .startReady();
        http = node.client().withKey(owner.getString("key"));
        variables = Map.of("WINDLASS_TARGET", http.base().getAuthority(), "WINDLASS_KEY_FILE", key.toString());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static VerbRun run(String... arguments) {
        return VerbRun.with(variables, arguments);
    }

    @Test
    void statusShowsTheNodeAlsoToAProbeWithoutAKey() {
        assertTrue(run("status", "--json").done().json().getBoolean("ready"));
        String text =
                VerbRun.of("status", "--target", http.base().toString()).done().output();
        assertTrue(text.matches("(?s).*\nstate +ready\n.*\nPARTITION .*\n1 .*leading.*"), text);
        run("status", "--target", "127.0.0.1:" + Launch.freePort()).refused(1, "nothing answers");
    }

    @Test
    void aKeyIsCreatedListedExpiredAndDeleted() {
        JsonObject key = run("keys", "create", "till\u202e", "wallet:read", "--json")
                .done()
                .json();
        String id = key.getString("key_id");
        Client till = http.withKey(key.getString("key"));
        till.get("/v1/accounts").expect(200);
        String listed = run("keys").done().output();
        assertTrue(listed.matches("(?s)ID .*" + id + " +till\\? +0 +- +wallet:read.*"), listed);
        assertEquals(listed, run("keys", "list").done().output());
        run("keys", "--key", key.getString("key"), "delete", id).refused(1, "keys:");
        assertFalse(run("keys", "delete", key.getString("key"))
                .refused(2, "by its id")
                .errors()
                .contains(key.getString("key")));

        run("keys", "expire", id).done();
        till.get("/v1/accounts").expect(401);
        run("keys", "delete", id).done();
        run("keys", "delete", id).refused(1, id);
        VerbRun.of("keys", "--target", http.base().getAuthority()).refused(1, "WINDLASS_KEY");
    }

    @Test
    void theSampleIsLoadedOnceRemovedAndLoadedAgain() {
        http.put("/v1/accounts/sample-real", "{\"currency\":\"USD\"}").expect(201);
        http.put("/v1/accounts/bank", "{\"currency\":\"USD\",\"kind\":\"external\"}")
                .expect(201);
        http.post(Bodies.TRANSFER_PATH, Bodies.transfer("bank", "sample-real", "7.00", "t"))
                .expect(200);
        assertLoaded();
        assertLoaded();
        assertRemoved();
        assertRemoved();
        assertLoaded();
        assertRemoved();
    }

    private static void assertLoaded() {
        assertEquals(
                List.of("loaded", "skipped", "loaded", "off", "off", "loaded", "off", "off"),
                states(run("demo", "--json")));
        http.get("/v1/accounts/sample-ann").has("/posted", "747.50");
        http.get("/v1/businesses/sample-cafe").expect(200);
    }

    private static void assertRemoved() {
        run("demo", "--remove").done();
        http.get("/v1/accounts/sample-bank").has("/posted", "0.00");
        http.get("/v1/businesses/sample-cafe").expect(404);
        http.get("/v1/accounts/sample-real").has("/posted", "7.00");
    }

    private static List<String> states(VerbRun run) {
        return run.done().json().getJsonArray("systems").stream()
                .map(one -> ((JsonObject) one).getString("state"))
                .toList();
    }
}
