package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.backup.DirectoryCopy;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.log.DamagedLogException;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.log.SealedSegment;
import io.windlass.kernel.log.SegmentScan;
import io.windlass.kernel.partition.events.LogReplay;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.simulation.MemoryTarget;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.kernel.snapshot.SnapshotDigests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sealed segments move to the archive after a day, and every reader finds them there. */
class LogArchiveTest {
    private static final int SEGMENT_BYTES = 16 << 10;
    private static final int TRANSFERS = 300;
    private static final Duration DAY = Duration.ofDays(1);
    private static final Limits.State STATE = Limits.DEFAULT
            .caring(new Limits.Care(DAY.toNanos(), 1_000_000_000L))
            .state();
    private static final LogSettings LOG = new LogSettings("partitions/1", 1, SEGMENT_BYTES, 1 << 11, 1 << 12);

    private final SimulatedDisk disk = new SimulatedDisk(new Random(1)::nextLong);
    private final List<Feature<?>> features = List.of(new WalletFeature());
    private Machine machine;

    @BeforeEach
    void workAndCheckOnce() {
        machine = boot(disk);
        machine.open("bank", "external");
        machine.open("alice", "customer");
        for (int i = 0; i < TRANSFERS; i++) {
            machine.transfer("t-" + i, "bank", "alice");
        }
        awaitRound("damaged 0");
    }

    @Test
    void readsStartsCopiesAndReplaysUseTheArchive() throws IOException {
        long digest = machine.partition().digest();
        assertTrue(disk.paths().contains(LOG.path(1)), "young segments have moved");

        nextDay();

        assertEquals(1, LOG.plainSegments(disk).size());
        assertTrue(disk.content(LOG.archivePath(1)).bytes().length < SEGMENT_BYTES * 2 / 3);
        assertTrue(machine.transfer("t-0", "bank", "alice").replayed());
        assertEquals(digest, Replayed.digest(new LogReplay(disk, LOG, features, false)));
        MemoryTarget target = new MemoryTarget();
        new DirectoryCopy(disk, target, (partition, frames, of) -> {}).copy(List.of(LOG));
        assertEquals(digest, boot(target.disk()).partition().digest());
        disk.crash();
        disk.restart();
        assertEquals(digest, boot(disk).partition().digest());
    }

    @Test
    void theFirstEventOfADayLeavesTheSnapshotOfMidnight() throws IOException {
        Moment last = machine.partition().committed();
        long digest = machine.partition().digest();

        nextDay();
        machine.transfer("t-morning", "bank", "alice");
        machine.transfer("t-noon", "bank", "alice");
        machine.time().settle();

        assertEquals(Map.of(last.sequence(), digest), SnapshotDigests.of(disk, LOG));
        LogReplay replay = new LogReplay(disk, LOG, features, false, last.timeNanos());
        assertEquals(last, replay.newest());
        assertEquals(machine.partition().digest(), Replayed.digest(replay));
    }

    @Test
    void aFlipOfAnyByteIsFoundInPlainAndArchivedSegments() throws IOException {
        flipEachByte();
        nextDay();
        flipEachByte();
    }

    @Test
    void aNodeAloneReportsDamageUntilTheFileIsPutBack() {
        disk.flip(LOG.path(1), 5_000, 4);
        machine.time().skip(DAY);

        awaitRound("damaged 1");

        assertFalse(disk.paths().contains(LOG.archivePath(1)), "damage was archived");
        assertTrue(machine.transfer("t-new", "bank", "alice").isAccepted());
        disk.repair(LOG.path(1));
        awaitRound("damaged 0");
    }

    @Test
    void aDiskThatWentBackDoesNotStartBesideLaterArchivedSegments() throws IOException {
        SimulatedDisk old = snapshot();
        for (int i = 0; i < TRANSFERS; i++) {
            machine.transfer("lost-" + i, "bank", "alice");
        }
        nextDay();
        mountArchive(old);

        String failure = boot(old).note("failed").orElse("");

        assertTrue(failure.contains("the archive is ahead of the log"), failure);
    }

    @Test
    void aReplayDoesNotBeginWithTheDailySnapshotOfAnotherHistory() throws IOException {
        SimulatedDisk old = snapshot();
        machine.transfer("lost", "bank", "alice");
        nextDay();
        machine.transfer("t-morning", "bank", "alice");
        machine.time().settle();
        mountArchive(old);

        Machine again = boot(old);
        again.transfer("back-1", "alice", "bank");
        again.transfer("back-2", "alice", "bank");
        again.time().settle();

        assertEquals(
                again.partition().digest(), Replayed.digest(new LogReplay(old, LOG, features, false, Long.MAX_VALUE)));
    }

    private SimulatedDisk snapshot() throws IOException {
        MemoryTarget copy = new MemoryTarget();
        disk.paths()
                .forEach(path ->
                        copy.append(path, ByteBuffer.wrap(disk.content(path).bytes())));
        return copy.disk();
    }

    /** The archive lies on a disk of its own, which has not gone back. */
    private void mountArchive(SimulatedDisk old) throws IOException {
        for (String path : disk.paths()) {
            if (path.startsWith(LOG.archiveDirectory())) {
                old.replace(path, disk.content(path).bytes());
            }
        }
    }

    private void flipEachByte() throws IOException {
        SealedSegment segment = SealedSegment.list(disk, LOG, TRANSFERS).get(0);
        String path = segment.path(LOG);
        int bytes = disk.content(path).bytes().length;
        for (int offset = 0; offset < bytes; offset++) {
            disk.flip(path, offset, 1 << (offset % 8));
            String damage =
                    assertThrows(DamagedLogException.class, () -> scan(segment)).damage();
            assertTrue(damage.contains(path + " at offset "), damage);
            disk.repair(path);
        }
        scan(segment);
    }

    private void scan(SealedSegment segment) throws IOException {
        try (SegmentScan scan = new SegmentScan(disk, LOG, segment)) {
            boolean more = true;
            while (more) {
                more = scan.step();
            }
        }
    }

    private void nextDay() {
        machine.time().skip(DAY);
        awaitRound("damaged 0");
    }

    private void awaitRound(String note) {
        machine.notes().clear();
        machine.time().until(() -> machine.note(note).isPresent());
    }

    private Machine boot(SimulatedDisk on) {
        return new Machine(on, STATE, features).withSegments(SEGMENT_BYTES).boot();
    }
}
