package io.windlass.server.chaos.cluster;

import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Tracer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

/** Makes the disk syncs of the leader fail or take long. */
final class Syncs implements Accident {

    private final Cluster cluster;
    private final Path scratch;
    private final Trouble trouble;

    private Tracer tracer;

    /** The fault of each sync. */
    enum Trouble {
        /** The sync fails. */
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
        int node = cluster.leader();
        tracer = Tracer.injecting("fdatasync", trouble.injected, cluster.pid(node), scratch);
        return "[" + node + "]";
    }

    @Override
    public void end() throws IOException {
        tracer.close();
        Likeness.awaitReady(cluster);
    }

    @Override
    public int millis(Random random) {
        return 8_000;
    }
}
