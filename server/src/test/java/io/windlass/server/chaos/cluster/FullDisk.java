package io.windlass.server.chaos.cluster;

import io.windlass.server.chaos.Tmpfs;
import io.windlass.server.it.harness.Cluster;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.Random;

/** Fills the disk of the leader, which soon uses up the space preallocated for its log. */
record FullDisk(Cluster cluster, Tmpfs disk, int mebibytes) implements Accident {
    /** The node with the small disk; a handover prefers it by its name. */
    static final int NODE = 1;

    private static final int MILLIS = 15_000;

    @Override
    public String begin(Random random) throws IOException {
        int leader = cluster.leader();
        if (leader != NODE) {
            cluster.client(leader).post("/v1/cluster/handover", "");
        }
        FileStore store = Files.getFileStore(disk.mount());
        long used = store.getTotalSpace() - store.getUnallocatedSpace();
        disk.resize((int) (used >> 20) + 1);
        return disk.mount().toString();
    }

    @Override
    public void end() throws IOException {
        disk.resize(mebibytes);
        Likeness.awaitReady(cluster);
    }

    @Override
    public int millis(Random random) {
        return MILLIS;
    }
}
