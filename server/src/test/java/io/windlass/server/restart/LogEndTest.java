package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.backup.DirectoryCopy;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.events.LogReplay;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.simulation.MemoryTarget;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A log with limited retention deletes its oldest segments, and nothing depends on them. */
class LogEndTest {
    private static final int SEGMENT_BYTES = 16 << 10;
    private static final long KEPT_NANOS = 2_000_000_000L;
    private static final Limits.State KEEPING =
            new Limits.State(1L << 40, 50, 1L << 40, new Limits.Ids(50, 20), KEPT_NANOS);
    private static final LogSettings LOG = new LogSettings("partitions/1", 1, SEGMENT_BYTES, 1 << 11, 1 << 12);
    private static final String FIRST = LOG.path(1);

    private final SimulatedDisk disk = new SimulatedDisk(new Random(1)::nextLong);
    private final List<Feature<?>> features = List.of(new WalletFeature());
    private Machine machine;
    private int transfers;

    @BeforeEach
    void workForLongerThanEventsAreKept() {
        machine = boot(disk);
        machine.open("bank", "external");
        machine.open("alice", "customer");
        work(400);
        assertTrue(disk.paths().contains(FIRST), "young events have gone");
        machine.time().until(() -> machine.note("log begins").isPresent());
    }

    @Test
    void aRestartComesToTheSameRows() {
        long digest = machine.partition().digest();
        assertFalse(disk.paths().contains(FIRST));
        // when
        disk.kill();
        disk.restart();
        Machine again = boot(disk);
        // then
        assertFalse(again.hasFailed(), "" + again.notes());
        assertEquals(digest, again.partition().digest());
        assertTrue(again.transfer("t-new", "bank", "alice").isAccepted());
    }

    @Test
    void anIdWhoseEventHasGoneIsRefusedWithTheOldestPosition() {
        long digest = machine.partition().digest();
        String oldest = machine.note("log begins").orElseThrow().substring(11);
        // when
        Reply reply = machine.transfer("t-0", "bank", "alice");
        // then
        Malformed refusal = (Malformed) reply.answer();
        assertEquals(Malformed.POSITION_EXPIRED, refusal.code());
        assertTrue(refusal.detail().endsWith("is 1:" + oldest), refusal.detail());
        assertEquals(digest, machine.partition().digest());
        // and a retained id is still answered as before
        assertTrue(machine.transfer("t-" + (transfers - 1), "bank", "alice").replayed());
    }

    @Test
    void aCopyAndAReplayBeginWhereTheLogDoes() throws IOException {
        MemoryTarget target = new MemoryTarget();
        new DirectoryCopy(disk, target, (partition, frames, of) -> {}).copy(List.of(LOG));
        // when
        Machine restored = boot(target.disk());
        // then
        assertEquals(machine.partition().digest(), restored.partition().digest());
        // when
        long replayed = Replayed.digest(new LogReplay(disk, LOG, features, false));
        // then
        assertEquals(machine.partition().digest(), replayed);
    }

    @Test
    void withoutASoundSnapshotTheDamagedFilesAreNamed() throws IOException {
        disk.kill();
        disk.restart();
        List<String> manifests =
                disk.paths().stream().filter(path -> path.endsWith(".state")).toList();
        manifests.forEach(path -> disk.flip(path, 40, 1));
        // when
        Machine again = boot(disk);
        // then
        String failure = again.note("failed").orElseThrow();
        manifests.forEach(path -> assertTrue(failure.contains(path), failure));
        // when one of them is put back
        disk.repair(manifests.get(0));
        disk.kill();
        disk.restart();
        // then
        assertEquals(machine.partition().digest(), boot(disk).partition().digest());
    }

    @Test
    void whatACrashHasLeftOfOldSegmentsGoesWithTheNextLook() throws IOException {
        // given a segment that was about to be removed
        disk.kill();
        disk.restart();
        disk.create(FIRST, SEGMENT_BYTES).close();
        // when
        Machine again = boot(disk);
        again.time().until(() -> again.note("log begins").isPresent());
        // then
        assertFalse(disk.paths().contains(FIRST));
        TreeSet<String> segments = new TreeSet<>(disk.paths());
        segments.removeIf(path -> !path.endsWith(".log"));
        assertFalse(segments.isEmpty());
    }

    private Machine boot(SimulatedDisk on) {
        return new Machine(on, KEEPING, features).withSegments(SEGMENT_BYTES).boot();
    }

    private void work(int count) {
        for (int i = 0; i < count; i++) {
            machine.transfer("t-" + transfers++, "bank", "alice");
        }
    }
}
