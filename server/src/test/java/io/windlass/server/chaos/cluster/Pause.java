package io.windlass.server.chaos.cluster;

import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Suspends a node with SIGSTOP and resumes it with SIGCONT, like a virtual machine migration. */
final class Pause implements Accident {
    private final Cluster cluster;
    private final Victims victims;
    private final List<Integer> paused = new ArrayList<>();

    Pause(Cluster cluster, Victims victims) {
        this.cluster = cluster;
        this.victims = victims;
    }

    @Override
    public String begin(Random random) throws IOException {
        paused.addAll(victims.of(cluster, random));
        for (int node : paused) {
            cluster.run("pause", Integer.toString(node));
        }
        return paused.toString();
    }

    @Override
    public void end() throws IOException {
        for (int node : paused) {
            cluster.run("resume", Integer.toString(node));
        }
        paused.clear();
    }
}
