package io.windlass.server.chaos.cluster;

import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.util.List;
import java.util.Random;

/** Kills nodes with SIGKILL. */
record Kill(Cluster cluster, Victims victims) implements Accident {
    @Override
    public String begin(Random random) throws IOException {
        List<Integer> nodes = victims.of(cluster, random);
        for (int node : nodes) {
            cluster.run("kill", Integer.toString(node));
        }
        return nodes.toString();
    }

    @Override
    public void end() throws IOException {
        cluster.run("start");
    }

    /** Keeps the fault short if it leaves no majority. */
    @Override
    public int millis(Random random) {
        return leavesMajority() ? Accident.super.millis(random) : 0;
    }

    @Override
    public boolean leavesMajority() {
        return victims != Victims.TWO;
    }
}
