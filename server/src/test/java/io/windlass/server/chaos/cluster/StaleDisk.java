package io.windlass.server.chaos.cluster;

import io.windlass.edge.disk.Directories;
import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Gives a follower its logs of some seconds ago, as the rollback of a virtual machine does. */
final class StaleDisk implements Accident {
    private final Cluster cluster;
    private final Path copy;
    private int node;

    StaleDisk(Cluster cluster, Path scratch) {
        this.cluster = cluster;
        this.copy = scratch.resolve("stale");
    }

    @Override
    public String begin(Random random) throws IOException {
        node = Victims.FOLLOWER.of(cluster, random).get(0);
        restartAfterCopying(cluster.data(node), copy);
        return "[" + node + "]";
    }

    @Override
    public void end() throws IOException {
        restartAfterCopying(copy, cluster.data(node));
        Likeness.awaitReady(cluster);
    }

    private void restartAfterCopying(Path from, Path to) throws IOException {
        cluster.run("kill", Integer.toString(node));
        Files.createDirectories(to);
        for (String name : List.of("partitions", "journal")) {
            Directories.delete(to.resolve(name));
            try (Stream<Path> all = Files.walk(Files.createDirectories(from.resolve(name)))) {
                for (Path path : all.toList()) {
                    Files.copy(path, to.resolve(from.relativize(path)));
                }
            }
        }
        cluster.run("start");
    }
}
