package io.windlass.perf.bench.sizes;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.windlass.perf.bench.load.Http;
import io.windlass.perf.bench.load.Subject;
import java.util.SplittableRandom;

/** Players of one leaderboard. The request adds points, and gets the new rank. */
public final class RankedPlayers implements Dataset {
    private static final String BOARD = "/v1/leaderboards/world";

    @Override
    public int size() {
        return 25_000_000;
    }

    @Override
    public void add(Subject node, int from, int to) {
        if (from == 0) {
            node.send("POST", "/v1/leaderboards", "{\"id\":\"world\"}");
        }
        FillRequests.postBatches(node, BOARD + "/scores/batch", "scores", from, to, RankedPlayers::score);
    }

    @Override
    public long count(Subject node) {
        return new JsonObject(node.get(BOARD + "?limit=1")).getLong("total");
    }

    @Override
    public Buffer request(int item) {
        return Http.request("POST", BOARD + "/scores", score(item));
    }

    private static String score(int item) {
        return "{\"user\":\"player-" + item + "\",\"delta\":" + new SplittableRandom(item).nextInt(1, 1_000_000) + "}";
    }
}
