package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.base.client.Await;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.LocalNode;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A webhook shows a key no event that the key may not read. */
@Tag("platform")
class WebhookRightsTest {
    private static final KeySecret OWNER = KeySecret.draw(new SecureRandom());

    @TempDir
    private static Path directory;

    private static LocalNode node;
    private static Client owner;

    @BeforeAll
    static void start() throws IOException {
        String line = OWNER.key("0", "read+write+operate", Systems.IN_GRANTS)
                .orElseThrow()
                .line();
        node = new LocalNode(directory, List.of("systems=wallet", "http.keys=" + line));
        owner = as(OWNER.text());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aSubscriptionNeedsTheRightToReadItsEvents() {
        Client shop = key("webhooks:operate", "payments:read", "wallet:read:shop-");

        assertTrue(put(shop, "own", "a", "transfer.succeeded")
                .expect(403)
                .at("/detail")
                .contains("wallet:read"));
        put(shop, "own", "a", "*").expect(403);
        put(shop, "own", "a", "payment.*").expect(201);
        put(shop, "own", "b", "shop.opened").expect(200);
        put(key("operate"), "own", "b", "hold.*").expect(200);
    }

    @Test
    void aNewUrlNeedsTheRightToReadTheEarlierDeliveries() {
        Client hooks = key("webhooks:operate");
        put(owner, "books", "a", "account.*").expect(201);
        put(hooks, "books", "b", "shop.opened").expect(403);

        owner.put("/v1/accounts/ann", "{\"currency\":\"USD\"}").expect(201);
        Await.until(() -> !owner.get("/v1/webhooks/books/deliveries")
                .json()
                .path("deliveries")
                .isEmpty());
        put(owner, "books", "a", "shop.opened").expect(200);

        put(hooks, "books", "b", "shop.opened").expect(403);
        put(hooks, "books", "a", "shop.closed").expect(200);
    }

    private static Got put(Client client, String webhook, String path, String event) {
        return client.put(
                "/v1/webhooks/" + webhook,
                JsonObject.of("url", node.client().base() + "/" + path, "events", JsonArray.of(event))
                        .encode());
    }

    private static Client key(String... grants) {
        String wish = JsonObject.of("name", "hooks", "grants", List.of(grants)).encode();
        return as(owner.post("/v1/keys", wish).expect(201).at("/key"));
    }

    private static Client as(String key) {
        return new Client(node.client().base(), node.client().http(), key);
    }
}
