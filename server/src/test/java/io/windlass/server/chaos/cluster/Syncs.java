package io.windlass.server.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Tracer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

/** Makes the disk syncs of one node fail or take long. */
final class Syncs implements Accident {

    private final Cluster cluster;
    private final Path scratch;
    private final Trouble trouble;
    private int node;
    private Tracer tracer;

    /** The fault of each sync. */
    enum Trouble {
        /** The sync fails. The disk can no longer be trusted, so the node must exit. */
        FAIL("error=EIO"),
        /** The sync takes 300 ms. */
        SLOW("delay_enter=300000");

        private final String injected;

        Trouble(String injected) {
            this.injected = injected;
        }
    }

    Syncs(Cluster cluster, Path scratch, Trouble trouble) {
        this.cluster = cluster;
        this.scratch = scratch;
        this.trouble = trouble;
    }

    @Override
    public String begin(Random random) throws IOException {
        node = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
        tracer = Tracer.injecting("fdatasync", trouble.injected, cluster.pid(node), scratch);
        return "[" + node + "]";
    }

    @Override
    public void end() throws IOException {
        if (trouble == Trouble.FAIL) {
            awaitEnd();
        }
        tracer.close();
        cluster.run("start");
    }

    private void awaitEnd() throws IOException {
        Await.untilAsserted(
                () -> assertFalse(cluster.isRunning(node), "node " + node + " lives on after a sync that failed"));
    }
}
