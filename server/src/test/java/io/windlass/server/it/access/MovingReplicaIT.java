package io.windlass.server.it.access;

import static io.windlass.server.it.access.NoReplicaIT.await;
import static io.windlass.server.it.access.NoReplicaIT.awaitHistory;
import static io.windlass.server.it.access.NoReplicaIT.json;
import static io.windlass.server.it.access.NoReplicaIT.stream;

import io.windlass.base.client.Await;
import io.windlass.server.PlacedNodes;
import io.windlass.server.it.harness.Client;
import io.windlass.server.production.MainFlow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only replica of each partition moves to another node. */
@Tag("full")
class MovingReplicaIT {
    @Test
    @Tag("release")
    @Tag("moves")
    void streamsHistoriesAndSamplesFollowTheirReplicas(@TempDir Path own) throws Exception {
        try (PlacedNodes moving =
                new PlacedNodes(own, 3, "peers.replicas=1", "groups.live.partitions=3", "groups.live.layout=spread")) {
            Client stays = moving.client(3);
            MainFlow.LEADERBOARD.runToEnd(stays, "first");
            MainFlow.METRICS.runToEnd(stays, "first");
            stays.put("/v1/topics/followed", "{}").expect(201);
            Iterator<String> messages =
                    stream(stays, "/v1/topics/followed/live").iterator();
            await(messages, "begin");
            List<Iterator<String>> streams = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                String user = "u" + i;
                stays.post("/v1/leaderboards", json("{'id':'b" + i + "'}")).expect(201);
                streams.add(stream(stays, "/v1/leaderboards/b" + i + "/live").iterator());
                stays.post("/v1/locations", json("{'locations':[{'user':'" + user + "','latitude':1,'longitude':2}]}"))
                        .expect(200);
                awaitHistory(stays, user);
            }

            for (int node : List.of(1, 2)) {
                Await.until(
                        () -> stays.post("/v1/cluster/remove?node=" + node, "").status() == 200);
                Await.until(() -> moving.isRemoved(node));
            }

            for (int i = 0; i < 6; i++) {
                String user = "u" + i;
                stays.post("/v1/leaderboards/b" + i + "/scores", json("{'user':'after','score':1}"))
                        .expect(200);
                await(streams.get(i), "after");
                awaitHistory(stays, user);
            }
            stays.post("/v1/topics/followed/messages", json("{'messages':[{'value':'after'}]}"))
                    .expect(200);
            await(messages, "after");
            MainFlow.METRICS.awaitEffect(stays, "first");
        }
    }
}
