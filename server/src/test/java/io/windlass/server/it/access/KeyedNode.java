package io.windlass.server.it.access;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.UnaryOperator;

/** A node with every client port, whose owner's key is in the settings. */
final class KeyedNode implements AutoCloseable {
    final int redisPort = Launch.freePort();
    final int kafkaPort = Launch.freePort();
    final KeySecret ownerKey = KeySecret.draw(new SecureRandom());
    final RunningServer server;

    KeyedNode(Path data, UnaryOperator<Launch> change) throws IOException {
        String line = ownerKey.key("0", "read+write+operate", Systems.IN_GRANTS)
                .orElseThrow()
                .line();
        server = change.apply(Launch.on(data)
                        .with("http.keys=" + line)
                        .with("resp.port=" + redisPort)
                        .with("queue.port=" + kafkaPort))
                .startReady();
    }

    Client owner() {
        return as(ownerKey.text());
    }

    /** A client with a key or a token; without any if it is empty. */
    Client as(String credentials) {
        return server.client().withKey(credentials);
    }

    /** The client of a new key on the log. */
    Client key(int tenant, String... grants) {
        JsonObject body = JsonObject.of("name", "test", "tenant", tenant, "grants", JsonArray.of((Object[]) grants));
        return as(owner().post("/v1/keys", body.encode()).expect(201).at("/key"));
    }

    /** The client of a token that {@code key} asks for with {@code query}. */
    Client token(Client key, String query) {
        return as(key.post("/v1/tokens?" + query, "").expect(201).at("/token"));
    }

    static String idOf(Client key) {
        return key.key().split("_", -1)[1];
    }

    int binaryPort() {
        return Integer.parseInt(owner().get("/v1/info").at("/binary_port"));
    }

    @Override
    public void close() {
        server.close();
    }
}
