package io.windlass.server.chaos.cluster;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Grows a placed cluster from three nodes to six and back, and kills nodes while replicas move. */
record Growth(Cluster cluster, Random random, Availability availability, Consumer<String> say) {
    private static final int NODES = 6;
    private static final int DOWN_MILLIS_MAX = 2_000;

    void run() throws IOException {
        say.accept("nodes 4 to 6 are added");
        cluster.run("add", "--nodes", "3");
        order("/v1/cluster/rebalance", 202);

        kill(4 + random.nextInt(3));
        kill(1 + random.nextInt(3));
        say.accept(cluster.run("rebalance"));
        List<String> all =
                cluster.client(1).get("/v1/cluster").json().path("partitions").findValues("replicas").stream()
                        .map(Object::toString)
                        .toList();
        if (IntStream.rangeClosed(1, NODES).anyMatch(node -> !all.toString().contains("\"" + node + "\""))) {
            throw new AssertionError("a node has no replica: " + all);
        }
        for (int node = NODES; node > 3; node--) {
            order("/v1/cluster/remove?node=" + node, 200);
            kill(1 + random.nextInt(node - 1));
            say.accept(cluster.run("remove", Integer.toString(node)));
            List<String> log = Files.readAllLines(cluster.data(node).resolveSibling(node + ".log"));
            if (!log.get(log.size() - 1).contains("was removed from the cluster")) {
                throw new AssertionError("node " + node + " ends with " + log.get(log.size() - 1));
            }
        }
    }

    private void order(String path, int status) {
        say.accept(path);
        Await.until(() -> cluster.client(1).post(path, ""), got -> got.status() == status);
    }

    private void kill(int node) throws IOException {
        LockSupport.parkNanos(Duration.ofMillis(random.nextInt(DOWN_MILLIS_MAX)).toNanos());
        say.accept("node "
                + node
                + " is killed, moves: "
                + cluster.client(1).get("/v1/cluster").json().path("moves"));
        availability.befell("kill-while-moving", true, System.nanoTime());
        cluster.run("kill", Integer.toString(node));
        cluster.run("restart", Integer.toString(node));
    }
}
