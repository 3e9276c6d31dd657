package io.windlass.server.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.Splits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions lose no write on keys that 0.4.0 has spread, or whose braces made it store its rule. */
@Tag("release")
@Tag("upgrades")
class SpreadKeysIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void foldsAndRenamesKeepEveryPoint(int partitions) throws Exception {
        int port = Launch.freePort();
        var released =
                launch(port, partitions).from(Release.FORMAT_4.checkout()).startReady();
        try (released;
                Redis redis = new Redis(port)) {
            assertEquals(List.of(":1", ":1"), redis.send(List.of("ZADD game 1 ann", "ZADD {u1} 1 ann")));
            released.terminate();
        }
        try (var node = launch(port, partitions).startReady();
                Redis job = new Redis(port);
                Redis game = new Redis(port)) {
            for (int count = 2 * partitions; count <= 4; count *= 2) {
                Splits.split(node.client(), "live", count);
            }
            FutureTask<Void> folds = new FutureTask<>(() -> fold(job));
            new Thread(folds).start();
            int points = 2;
            for (; !folds.isDone(); points++) {
                List<String> replies = game.send(List.of("ZINCRBY game 1 ann", "HSET game:h f 1", "HDEL game:h f"));
                assertEquals(List.of(":1", ":1"), replies.subList(1, 3), replies::toString);
            }
            folds.get();
            job.send("ZUNIONSTORE {u1} 2 {u1} game");
            assertEquals("" + points, job.send("ZSCORE {u1} ann").split(" ", 2)[1]);
        }
    }

    private Launch launch(int port, int partitions) throws IOException {
        return Launch.on(directory).with("resp.port=" + port).with("groups.live.partitions=" + partitions);
    }

    private static Void fold(Redis job) throws IOException {
        for (int round = 0; round < 25; round++) {
            job.send(List.of("MULTI", "ZUNIONSTORE {u1} 2 {u1} game", "DEL game", "EXEC", "ZINCRBY game 0 ann"));
            assertEquals("+OK", job.send("RENAME game {u1}old"));
            job.send("ZUNIONSTORE {u1} 2 {u1} {u1}old");
        }
        return null;
    }
}
