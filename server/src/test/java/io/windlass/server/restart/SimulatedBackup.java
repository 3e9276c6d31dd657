package io.windlass.server.restart;

import io.windlass.kernel.backup.BackupProgress;
import io.windlass.kernel.backup.CausalCut;
import io.windlass.kernel.backup.DirectoryCopy;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.simulation.MemoryTarget;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Backs up and restores a {@link SkewedGroup}, which works on meanwhile. */
final class SimulatedBackup {
    private static final BackupProgress UNSEEN = (partition, frames, of) -> {};

    private SimulatedBackup() {}

    /** The restored disk; {@code isLagging} copies each log at another time. */
    static SimulatedDisk of(SkewedGroup group, SimulatedDisk disk, Random random, boolean isLagging)
            throws IOException {
        List<LogSettings> logs = group.machines.stream().map(Machine::log).toList();
        MemoryTarget backup = new MemoryTarget();
        DirectoryCopy copy =
                new DirectoryCopy(disk, backup, UNSEEN, partition -> group.pass(random.nextInt(100)), Optional.empty());
        if (isLagging) {
            int first = random.nextInt(logs.size());
            for (int i = 0; i < logs.size(); i++) {
                copy.copy(List.of(logs.get((first + i) % logs.size())));
            }
        } else {
            copy.copy(logs);
        }
        SimulatedDisk copied = backup.disk();
        MemoryTarget restored = new MemoryTarget();
        for (Moment last : CausalCut.find(
                copied, logs, group.machines.get(0).features(), group.time.epochNanos(), Long.MAX_VALUE)) {
            new DirectoryCopy(copied, restored, UNSEEN).copyUpTo(logs.get(last.partition() - 1), last.sequence());
        }
        return restored.disk();
    }
}
