package io.windlass.server.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes: money moves through each of them, and goes on when the leader is killed. */
@Tag("full")
class ClusterIT {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final int TRANSFERS = 30;
    private static final String STRONG = "?consistency=strong";

    @TempDir
    private Path directory;

    @Test
    void whatWasAcknowledgedOutlivesTheLeader() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.run("start");
            // given money that moved through every node
            cluster.client(1)
                    .put("/v1/accounts/bank", Bodies.account("external"))
                    .expect(201);
            cluster.client(2)
                    .put("/v1/accounts/alice", Bodies.account("customer"))
                    .expect(201);
            transfer(cluster, NODES, "before");
            // when the leader is killed
            int leader = cluster.leader(1, 1);
            cluster.run("kill", Integer.toString(leader));
            List<Integer> left = NODES.stream().filter(node -> node != leader).toList();
            // then the others go on, and it has everything when it is back
            transfer(cluster, left, "after");
            String status = cluster.run("status");
            assertTrue(status.contains("ended"), status);
            cluster.run("restart", Integer.toString(leader));
            alike(cluster, NODES, 2 * TRANSFERS + ".00");
            // and nothing was executed twice
            transfer(cluster, List.of(leader), "before");
            alike(cluster, NODES, 2 * TRANSFERS + ".00");
        }
    }

    @Test
    @Tag("release")
    @Tag("recovery")
    void anOperatorMovesLeadershipAndAStopGivesItAway() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.run("start");
            assertTrue(cluster.run("start").contains("node 1 is running already"));
            // given the preferred leader, so that no automatic handover is pending
            int first = 1;
            Await.until(() -> cluster.leader(first, 1), leader -> leader == first);
            String told = cluster.run("handover");
            int second = cluster.leader(first, 1);
            assertEquals("partition 1 is led by node " + second, told.strip());
            assertFalse(first == second, told);
            // and everybody knows the new term, though nothing was written in it
            Await.until(() -> terms(cluster), terms -> terms.size() <= 1);
            for (int node : NODES) {
                cluster.client(node)
                        .post("/v1/cluster/format", "")
                        .expect(200)
                        .has("/format", "" + FormatFeature.NEWEST);
            }
            cluster.run("restart", Integer.toString(second));
            assertFalse(cluster.leader(first, 1) == second);
            // and a start resumes a node that is paused
            cluster.run("pause", "3");
            assertTrue(cluster.run("status").contains("silent"));
            cluster.run("start");
            cluster.client(3).get("/v1/info").expect(200);
        }
    }

    @Test
    void oneNodeLeadsAllMoneyAlsoAfterItsRestart() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.set("WINDLASS_GROUPS_MONEY_PARTITIONS", "3");
            cluster.run("start");
            Await.until(() -> leaders(cluster), List.of(1, 1, 1)::equals);
            cluster.run("kill", "1");
            Await.until(() -> leaders(cluster), leaders -> !leaders.contains(1));
            cluster.run("restart", "1");
            Await.until(() -> leaders(cluster), List.of(1, 1, 1)::equals);
        }
    }

    @Test
    @Tag("release")
    @Tag("recovery")
    void nodesComeAndGoWhileOthersServe() throws Exception {
        try (Cluster cluster = new Cluster(directory)) {
            cluster.run("start");
            cluster.client(1)
                    .put("/v1/accounts/bank", Bodies.account("external"))
                    .expect(201);
            cluster.client(1)
                    .put("/v1/accounts/alice", Bodies.account("customer"))
                    .expect(201);
            transfer(cluster, NODES, "before");
            // when one is added, one loses its disk, and two of four are removed
            cluster.run("add");
            cluster.run("replace", "3");
            cluster.run("remove", "1");
            cluster.run("remove", "2");
            // then the two that came have everything, and both have to take a write
            transfer(cluster, List.of(3, 4), "after");
            alike(cluster, List.of(3, 4), 2 * TRANSFERS + ".00");
        }
    }

    /** The leader of each partition, as the second node knows it. */
    private static List<Integer> leaders(Cluster cluster) {
        return List.of(cluster.leader(2, 1), cluster.leader(2, 2), cluster.leader(2, 3));
    }

    /** The terms that the nodes think partition 1 is in. */
    private static Set<String> terms(Cluster cluster) {
        return NODES.stream()
                .map(node -> cluster.client(node).get("/v1/info").at("/partitions/0/term"))
                .collect(Collectors.toSet());
    }

    private static void transfer(Cluster cluster, List<Integer> nodes, String prefix) {
        for (int i = 0; i < TRANSFERS; i++) {
            String body = Bodies.transfer("bank", "alice", "1.00", prefix + "-" + i);
            int node = nodes.get(i % nodes.size());
            cluster.client(node).post(Bodies.TRANSFER_PATH, body).expect(200);
        }
    }

    /** Fails unless all nodes have the same rows and this balance. */
    private static void alike(Cluster cluster, List<Integer> nodes, String balance) throws IOException {
        for (int node : nodes) {
            cluster.client(node).get("/v1/accounts/alice" + STRONG).expect(200).has("/posted", balance);
        }
        List<String> digests = nodes.stream()
                .map(node -> cluster.client(node)
                        .get("/v1/audit/digest?partition=1")
                        .expect(200)
                        .body())
                .distinct()
                .toList();
        assertEquals(1, digests.size(), digests::toString);
    }
}
