package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Redis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("leaderboard")
class RedisRightsIT {
    @TempDir
    private Path data;

    private KeyedNode node;

    @BeforeEach
    void start() throws IOException {
        node = new KeyedNode(data, launch -> launch);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aRemovalOnTheRedisPortNeedsTheRightOfHttpAndIsAudited() throws IOException {
        node.owner().post("/v1/leaderboards", "{\"id\":\"owned\"}").expect(201);
        try (Redis redis = new Redis(node.redisPort)) {
            redis.send("AUTH " + node.key(0, "score").key());
            List<String> replies = redis.send(List.of("ZADD owned 1 a", "ZREM owned a", "ZADD owned 1 b"));
            assertEquals(":1 -NOPERM :1", String.join(" ", replies).replaceAll(" only.*HTTP", ""));

            assertEquals(
                    List.of("+OK", ":1"),
                    redis.send(List.of("AUTH " + node.owner().key(), "DEL owned")));
        }
        assertTrue(node.owner().get("/v1/audit/actions").body().contains("redis DEL owned"));
    }
}
