package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.ports.DiskPressure;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.server.simulation.harness.WrappedDisk;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Snapshots on a disk that has only its reserve left once it holds the first part of one. */
class SnapshotReserveTest {
    private static final String SNAPSHOTS = "partitions/1/snapshots";

    private final WrappedDisk disk = new WrappedDisk(new SimulatedDisk(() -> 0)) {
        @Override
        public DiskPressure pressure() throws IOException {
            return list(SNAPSHOTS).isEmpty() ? DiskPressure.NONE : DiskPressure.LOW;
        }
    };

    @Test
    void aLargeSnapshotLeavesTheReserveToTheLedger() throws IOException {
        Machine machine = afterSnapshotOf(8_000);

        assertEquals(List.of(), disk.list(SNAPSHOTS));
        assertInstanceOf(
                Answer.Accepted.class, machine.transfer("t", "bank", "a7999").answer());
    }

    @Test
    void aSmallSnapshotIsWritten() throws IOException {
        afterSnapshotOf(500);

        assertTrue(disk.list(SNAPSHOTS).stream().anyMatch(name -> name.endsWith(".state")));
    }

    private Machine afterSnapshotOf(int accounts) {
        Machine machine = new Machine(disk, new Limits.State(Long.MAX_VALUE, accounts, Long.MAX_VALUE)).boot();
        machine.open("bank", "external");
        for (int i = 0; i < accounts; i++) {
            machine.open("a" + i, "customer");
        }
        machine.runUntil(() ->
                machine.note("made").or(() -> machine.note("snapshot failed")).isPresent());
        return machine;
    }
}
