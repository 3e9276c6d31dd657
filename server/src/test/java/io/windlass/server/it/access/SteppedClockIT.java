package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.WallClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Credentials and dates on a node whose system's clock steps. */
class SteppedClockIT {
    private static final String CONFIRM = "/v1/cluster/clock";
    private static final String ACCOUNTS = "/v1/accounts";
    private static final Duration MONTH = Duration.ofDays(30);

    private final WallClock clock = WallClock.onAnOrdinaryDay();

    @TempDir
    private Path data;

    @Test
    void aKeyEndsWhenEitherClockSaysSo() throws IOException {
        try (KeyedNode node = new KeyedNode(data, launch -> launch.at(clock))) {
            String terms = "{\"name\":\"shop\",\"grants\":[\"read\"],\"expires_at\":\"2027-01-20T00:00:00Z\"}";
            Client key =
                    node.as(node.owner().post("/v1/keys", terms).expect(201).at("/key"));
            key.get(ACCOUNTS).expect(200);

            step(MONTH);
            key.get(ACCOUNTS).expect(401);

            node.owner().post(CONFIRM, "").expect(200);
            step(MONTH.negated());
            key.get(ACCOUNTS).expect(401);
        }
    }

    @Test
    void aRevocationHoldsAtOnceWhileTheLogIsAhead() throws IOException {
        try (KeyedNode node = new KeyedNode(data, launch -> launch.at(clock))) {
            step(MONTH);
            node.owner().post(CONFIRM, "").expect(200);
            Client key = node.key(0, "read", "write");
            step(MONTH.negated());
            key.post(CONFIRM, "").expect(403);
            node.owner().post(CONFIRM, "").expect(200);
            key.get(ACCOUNTS).expect(200);

            node.owner()
                    .post("/v1/keys/" + KeyedNode.idOf(key) + "/expire", "{}")
                    .expect(200);

            key.get(ACCOUNTS).expect(401);
        }
    }

    @Test
    void aDelayedMessageWaitsForItsDateWhileTheLogIsAhead() throws IOException {
        try (KeyedNode node = new KeyedNode(data, launch -> launch.at(clock))) {
            Client http = node.owner();
            String message = "{\"messages\":[{\"value\":\"v\",\"deliver_at\":\"%s\"}]}"
                    .formatted(clock.now().plus(Duration.ofDays(1)));
            step(MONTH);
            http.post(CONFIRM, "").expect(200);
            http.put("/v1/topics/jobs", "{\"partitions\":1}").expect(201);
            step(MONTH.negated());
            http.post(CONFIRM, "").expect(200);

            assertTrue(http.post("/v1/topics/jobs/messages", message)
                    .expect(200)
                    .body()
                    .contains("\"offset\":null"));

            step(Duration.ofDays(2));
            http.post(CONFIRM, "").expect(200);
            Await.untilAsserted(
                    () -> http.get("/v1/topics/jobs/partitions/0/messages").has("/messages/0/value", "v"));
        }
    }

    private void step(Duration time) {
        clock.set(clock.now().plus(time));
    }
}
