package io.windlass.server.chaos.cluster;

import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.util.Random;

/** The steps of an upgrade: each node stops cleanly and starts, one by one. */
record RollingRestart(Cluster cluster) implements Accident {
    @Override
    public String begin(Random random) throws IOException {
        for (int node : cluster.nodes()) {
            cluster.run("restart", Integer.toString(node));
        }
        return cluster.nodes().toString();
    }

    @Override
    public void end() {}

    @Override
    public int millis(Random random) {
        return 0;
    }
}
