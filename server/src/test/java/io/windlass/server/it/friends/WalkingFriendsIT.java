package io.windlass.server.it.friends;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Got;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Friends walk through a town, each connected to one of three nodes, and one of these is killed.
 */
@Tag("release")
class WalkingFriendsIT {
    private static final int USERS = 12;
    private static final int ROUNDS = 20;
    private static final long SEED = 24;

    @TempDir
    private Path directory;

    @Test
    void everyPhoneShowsTheFriendsWhoAreNearAndNobodyElse() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_GROUPS_LIVE_PARTITIONS", "3");
            cluster.run("start");
            Streets streets = new Streets(USERS, SEED);
            streets.befriend(cluster.client(1));
            for (int node : cluster.nodes()) {
                streets.connect(cluster.client(node), node - 1, cluster.nodes().size());
            }
            streets.walk(ROUNDS);
            // when
            cluster.run("kill", "2");
            streets.connect(cluster.client(3), 1, cluster.nodes().size());
            // then
            streets.walk(ROUNDS);
            // when
            cluster.run("restart", "2");
            // then it gets where they were meanwhile
            int locations = locations(cluster.client(1));
            Await.until(() -> locations(cluster.client(2)), copied -> copied >= locations);
        }
    }

    @Test
    void aKilledLeaderLosesNoAcceptedLocation() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.run("start");
            String place = "{\"locations\":[{\"user\":\"walker-0\",\"latitude\":1,\"longitude\":%d}]}";
            Set<Integer> accepted = new HashSet<>();
            // One of the three leads when its turn comes.
            for (int node : cluster.nodes()) {
                Client doomed = cluster.client(node);
                for (int i = 0; i < ROUNDS; i++) {
                    Await.untilAsserted(() -> doomed.post("/v1/locations", place.formatted(accepted.size()))
                            .expect(200));
                    accepted.add(accepted.size());
                }
                cluster.run("kill", Integer.toString(node));

                Client other = cluster.client(node % 3 + 1);
                Await.untilAsserted(() ->
                        assertEquals(
                                accepted,
                                Set.copyOf(other
                                        .get("/v1/users/walker-0/locations")
                                        .expect(200)
                                        .json()
                                        .findValues("coordinates")
                                        .stream()
                                        .map(both -> both.get(0).asInt())
                                        .toList())));
                cluster.run("restart", Integer.toString(node));
            }
        }
    }

    /** The number of locations of a user that a node has. */
    private static int locations(Client node) {
        Got got = node.get("/v1/users/walker-0/locations?consistency=eventual").expect(200);
        return got.json().get("features").size();
    }
}
