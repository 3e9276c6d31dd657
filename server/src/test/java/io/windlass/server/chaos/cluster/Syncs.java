package io.windlass.server.chaos.cluster;

import io.windlass.server.it.harness.Cluster;
import io.windlass.server.it.harness.Tracer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

/** Makes the disk syncs of a node fail, take long or hang. */
final class Syncs implements Accident {

    private final Cluster cluster;
    private final Path scratch;
    private final Trouble trouble;
    private final Victims victims;

    private Tracer tracer;

    /** The fault of each sync. */
    enum Trouble {
        /** The sync fails. */
        FAIL("error=EIO"),
        /** The sync takes 300 ms. */
        SLOW("delay_enter=300000"),
        /** The sync returns only when the accident ends. */
        HANG("delay_enter=60000000");

        private final String injected;

        Trouble(String injected) {
            this.injected = injected;
        }
    }

    Syncs(Cluster cluster, Path scratch, Trouble trouble, Victims victims) {
        this.victims = victims;
        this.cluster = cluster;
        this.scratch = scratch;
        this.trouble = trouble;
    }

    @Override
    public String begin(Random random) throws IOException {
        int node = victims.of(cluster, random).get(0);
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
        return trouble == Trouble.HANG ? 15_000 : 8_000;
    }
}
