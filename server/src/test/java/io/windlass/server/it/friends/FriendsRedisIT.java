package io.windlass.server.it.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Locations of users are in a Redis as well, where other programs read and write them. */
@Tag("full")
class FriendsRedisIT {
    private static final String FRIENDS = "/v1/users/ann/friends/ben";

    /** Asks how often Redis had no room; without spaces, which would part its words. */
    private static final String REFUSALS = "EVAL return(redis.call('INFO','errorstats'):match('OOM:count=(%d+)')) 0";

    @TempDir
    private Path directory;

    @Test
    void redisHasWhereUsersAreAndTellsOfThem() throws Exception {
        int port = Launch.freePort();
        Process server = Redis.server(directory.resolve("redis"), port);
        try (RunningServer node = launch(port).startReady()) {
            Client client = node.client();
            client.put(FRIENDS, "{}").expect(201);
            LivePhone ann = LivePhone.of(client, "ann");
            ann.moveTo(37.5, 127);
            ann.expect("snapshot", "");
            try (Redis redis = new Redis(port)) {
                // then Redis has the place for as long as it is worth something
                awaitPlace(redis, "friends:ann", "\"latitude\":37.5,\"longitude\":127,");
                long millis = Long.parseLong(redis.send("PTTL friends:ann").substring(1));
                assertTrue(millis > 0 && millis <= 600_000, "it stays for " + millis + " ms");
                // and who publishes there is heard
                publish(redis, "not a place");
                publish(redis, "{\"latitude\":37.51,\"longitude\":127}");
                assertEquals(
                        1_112.3, ann.expect("moved", "ben").get("distance_m").asDouble(), 0.1);
            }
            // when Redis is away
            server.destroyForcibly().waitFor();
            LivePhone ben = LivePhone.of(client, "ben");
            ben.moveTo(37.52, 127);
            // then friends hear of each other
            assertEquals(37.52, ann.expect("moved", "ben").get("latitude").asDouble());
            // when another one is there, which knows nothing
            server = Redis.server(directory.resolve("redis2"), port);
            try (Redis redis = new Redis(port)) {
                // then it gets what has waited, and is listened to
                awaitPlace(redis, "friends:ben", "\"latitude\":37.52,\"longitude\":127,");
                publish(redis, "{\"latitude\":37.53,\"longitude\":127}");
                assertEquals(37.53, ann.await("moved", "ben").get("latitude").asDouble());
                // and what it refuses comes again
                redis.send("CONFIG SET maxmemory 1");
                ben.moveTo(37.54, 127);
                Await.until(() -> !redis.send(REFUSALS).equals("$-1"));
                redis.send("CONFIG SET maxmemory 0");
                awaitPlace(redis, "friends:ben", "\"latitude\":37.54,");
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void aNodeThatStartsKnowsWhereUsersAre() throws Exception {
        int port = Launch.freePort();
        Process server = Redis.server(directory.resolve("redis"), port);
        try {
            try (RunningServer node = launch(port).asProcess().startReady();
                    Redis redis = new Redis(port)) {
                node.client().put(FRIENDS, "{}").expect(201);
                LivePhone.of(node.client(), "ben").moveTo(37.51, 127);
                awaitPlace(redis, "friends:ben", "\"latitude\":37.51,");
            }
            // when
            try (RunningServer node = launch(port).startReady()) {
                LivePhone ann = LivePhone.of(node.client(), "ann");
                ann.moveTo(37.5, 127);
                // then the snapshot waits for Redis, unless that is slow
                if (ann.expect("snapshot", "").get("friends").isEmpty()) {
                    ann.expect("moved", "ben");
                }
                // and a deleted user leaves Redis
                node.client().delete("/v1/users/ben").expect(200);
                ann.await("left", "ben");
                try (Redis redis = new Redis(port)) {
                    Await.until(() -> redis.send("EXISTS friends:ben").equals(":0"));
                }
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private Launch launch(int port) {
        return Launch.on(directory.resolve("node"))
                .with("redis.server=redis://127.0.0.1:" + port)
                .with("friends.backend=redis");
    }

    /** Publishes until somebody listens: a node needs a moment for that. */
    private static void publish(Redis redis, String place) throws IOException {
        List<List<String>> message = List.of(List.of("SPUBLISH", "friends:ben", place));
        Await.until(() -> !redis.sendWords(message).get(0).equals(":0"));
    }

    private static void awaitPlace(Redis redis, String key, String part) throws IOException {
        Await.until(() -> redis.send("GET " + key).contains(part));
    }
}
