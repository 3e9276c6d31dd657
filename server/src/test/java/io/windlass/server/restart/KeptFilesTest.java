package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.backup.DirectoryCopy;
import io.windlass.kernel.log.KeptFiles;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.simulation.MemoryTarget;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One node gives back the space of a deleted topic, and is disturbed in the middle of that. */
class KeptFilesTest {
    /** {@code -Dwindlass.stride=1} tries every step. */
    private static final int STRIDE = Integer.getInteger("windlass.stride", 11);

    private SimulatedDisk disk;
    private Machine machine;
    private int countdown;

    enum Accident {
        POWER_FAILURE,
        FULL_DISK,
        FAILED_WRITE
    }

    @ParameterizedTest
    @EnumSource
    void noAccidentLosesAMessageOrKeepsTheSpace(Accident accident) {
        int step = 0;
        do {
            step += STRIDE;
            begin(step, TwoTopics.THINS);
            disk.beforeStep(what -> happen(accident, what));
            TwoTopics.deleteClicks(machine);
            TwoTopics.rest(machine.time());
            disk.beforeStep(what -> {});
            if (accident == Accident.POWER_FAILURE || machine.hasFailed()) {
                disk.full(false);
                disk.kill();
                disk.restart();
                machine.boot();
            }
            TwoTopics.assertWhole(machine);
            disk.full(false);
            TwoTopics.rest(machine.time());
            TwoTopics.rest(machine.time());
            TwoTopics.assertWhole(machine);
            TwoTopics.assertFreed(disk);
        } while (countdown <= 0);
        assertTrue(step > 40, "steps: " + step);
    }

    @Test
    void aBackupThatRetentionOvertakesIsWholeOrAsksForAnotherTry() throws IOException {
        int piece = 0;
        int whole = 0;
        do {
            piece += piece < 8 ? 1 : 2 * STRIDE;
            begin(piece, TwoTopics.THINS);
            MemoryTarget target = new MemoryTarget();
            try {
                copy(overtaken(target));
            } catch (IOException outrun) {
                assertTrue(outrun.getMessage().endsWith("try again"), outrun::toString);
                continue;
            }
            whole++;
            TwoTopics.assertWhole(
                    TwoTopics.machine(target.disk(), TwoTopics.THINS).boot());
        } while (countdown <= 0);
        assertTrue(whole > 2, "copies: " + whole);
    }

    @Test
    void aNodeAloneReportsADamagedOrMissingFileUntilItIsPutBack() {
        begin(0, TwoTopics.SCRUBS);
        TwoTopics.deleteClicks(machine);
        TwoTopics.rest(machine.time());
        assertFalse(machine.note("damaged 1").isPresent(), "retention looked like damage");
        for (String path : TwoTopics.kept(disk)) {
            disk.flip(path, 200, 1);
            assertReportedUntilPutBack(path);
            disk.lose(path);
            assertReportedUntilPutBack(path);
        }
        disk.flip(KeptFiles.path(TwoTopics.LOG), 20, 1);
        assertReportedUntilPutBack(KeptFiles.path(TwoTopics.LOG));
        TwoTopics.assertWhole(machine);
    }

    private void assertReportedUntilPutBack(String path) {
        machine.notes().clear();
        machine.time().until(() -> machine.note("damaged 1").isPresent());
        disk.repair(path);
        machine.notes().clear();
        machine.time().until(() -> machine.note("damaged 0").isPresent());
    }

    private void begin(int steps, Limits.State state) {
        disk = new SimulatedDisk(new Random(steps)::nextLong);
        machine = TwoTopics.machine(disk, state).boot();
        TwoTopics.send(machine);
        countdown = steps;
    }

    /** Counts the steps from the first one of retention on. */
    private void happen(Accident accident, String step) {
        boolean hasBegun = step.contains("/kept/") || disk.paths().contains(KeptFiles.path(TwoTopics.LOG));
        if (hasBegun && --countdown == 0) {
            switch (accident) {
                case POWER_FAILURE -> disk.crash();
                case FULL_DISK -> disk.space(SimulatedDisk.Space.EXHAUSTED);
                case FAILED_WRITE -> disk.fail(SimulatedDisk.Operation.REPLACE, 1);
            }
        }
    }

    private void copy(CopyTarget target) throws IOException {
        new DirectoryCopy(disk, target, (partition, frames, of) -> {}).copy(List.of(TwoTopics.LOG));
    }

    /** A target during one of whose writes the clicks are deleted, and their space comes back. */
    private CopyTarget overtaken(MemoryTarget target) {
        return new CopyTarget() {
            @Override
            public void append(String path, ByteBuffer content) {
                target.append(path, content);
                if (--countdown == 0) {
                    TwoTopics.deleteClicks(machine);
                    TwoTopics.rest(machine.time());
                }
            }

            @Override
            public void discard(String path) {
                target.discard(path);
            }
        };
    }
}
