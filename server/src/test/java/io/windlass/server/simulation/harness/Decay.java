package io.windlass.server.simulation.harness;

import io.windlass.kernel.log.JournalReplay;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.server.simulation.wallet.Ledger;
import java.util.List;

/**
 * Damages files: flips bits and deletes files. When the node names a damaged file, it is restored
 * from a backup.
 */
final class Decay {
    private static final int BITS = 8;

    private final Chance chance;
    private final SimulatedDisk disk;
    private final List<Ledger> ledgers;
    private final Pen trace;

    Decay(Chance chance, SimulatedDisk disk, List<Ledger> ledgers, Pen trace) {
        this.chance = chance;
        this.disk = disk;
        this.ledgers = ledgers;
        this.trace = trace;
    }

    /** Flips a bit in a random file; returns an empty text if there is none. */
    String flip() {
        if (disk.paths().isEmpty()) {
            return "";
        }
        String path = pick();
        byte[] bytes = disk.content(path).bytes();
        int used = chance.percent(80) ? used(bytes) : bytes.length;
        if (used == 0) {
            return "";
        }
        int offset = chance.between(0, used - 1);
        disk.flip(path, offset, 1 << chance.between(0, BITS - 1));
        return path + " at " + offset;
    }

    /** Deletes a random file of a stopped node; returns an empty text if there is none. */
    String lose() {
        if (disk.paths().isEmpty()) {
            return "";
        }
        String path = pick();
        disk.lose(path);
        return path;
    }

    /**
     * Undoes damage that a single node cannot distinguish from a torn write. Called after each end
     * of a process.
     */
    void takeBackTheInvisible() {
        for (String path : List.copyOf(disk.damaged())) {
            if (path.startsWith(JournalReplay.DIRECTORY) && Evidence.looksTorn(disk.content(path))) {
                trace.add("taken back: " + path);
                disk.repair(path);
            }
        }
        for (Ledger ledger : ledgers) {
            String directory = "partitions/" + ledger.partition() + "/";
            for (String path : List.copyOf(disk.damaged())) {
                boolean isLog = path.startsWith(directory) && path.endsWith(".log");
                if (isLog && !Evidence.tells(disk, ledger)) {
                    trace.add("taken back: " + path);
                    disk.repair(path);
                }
            }
        }
    }

    /** Prefers log segments to the many small files. */
    private String pick() {
        List<String> logs =
                disk.paths().stream().filter(path -> path.endsWith(".log")).toList();
        return chance.pick(chance.percent(50) && !logs.isEmpty() ? logs : disk.paths());
    }

    private static int used(byte[] bytes) {
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        return used;
    }
}
