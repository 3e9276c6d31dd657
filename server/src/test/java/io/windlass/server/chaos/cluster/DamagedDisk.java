package io.windlass.server.chaos.cluster;

import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** Kills the leader, and flips a bit in files that no other node has a copy of: its record and its journal. */
record DamagedDisk(Cluster cluster) implements Accident {
    @Override
    public String begin(Random random) throws IOException {
        int node = cluster.leader();
        cluster.run("kill", Integer.toString(node));
        for (String name : List.of("partitions/1/replica", "journal/money-0")) {
            Path file = cluster.data(node).resolve(name);
            if (Files.exists(file)) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[5] ^= 1;
                Files.write(file, bytes);
            }
        }
        return "[" + node + "]";
    }

    @Override
    public void end() throws IOException {
        cluster.run("start");
        Likeness.awaitReady(cluster);
    }
}
