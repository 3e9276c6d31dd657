package io.windlass.kernel.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three logs share a journal on a disk that loses its power. */
class JournalTest {
    private static final String FILE = "journal/money";
    private static final int PAYLOAD_BYTES = 200;

    private final Random random = new Random(1);
    private final SimulatedDisk disk = new SimulatedDisk(random::nextLong);
    private final List<SegmentedLog> logs = new ArrayList<>();
    private final List<String> syncs = new ArrayList<>();
    private final long[] durable = new long[3];
    private final RaftJournal journal =
            new RaftJournal(disk, random::nextLong, new RaftJournal.Settings("money", 512, 32));

    private static LogSettings settings(int log) {
        return new LogSettings("log-" + log, log, 8_192, 1_024, 2_048);
    }

    private void open(int count) throws IOException {
        for (int log = 0; log < count; log++) {
            logs.add(new SegmentedLog(disk, settings(log), new LogEnd(0, 0, 0, 0), journal));
        }
    }

    private void round(int payloadBytes) throws IOException {
        for (int log = 0; log < logs.size(); log++) {
            long index = durable[log] + 1;
            logs.get(log).append(SmallLog.frame(index, payloadBytes, 0), SmallLog.payload(index, payloadBytes));
            logs.get(log).writeAhead();
        }
        journal.commit();
        Arrays.setAll(durable, log -> durable[log] + 1);
    }

    private List<String> syncsOfARound(int payloadBytes) throws IOException {
        round(payloadBytes);
        syncs.clear();
        disk.beforeStep(syncs::add);
        round(payloadBytes);
        return syncs.stream().filter(step -> step.startsWith("sync")).toList();
    }

    private void fiveRoundsAndNoPower() throws IOException {
        open(3);
        for (int i = 0; i < 5; i++) {
            round(PAYLOAD_BYTES);
        }
        disk.crash();
        disk.restart();
    }

    private long recovered(int log) throws IOException {
        try (LogRecovery recovery = new LogRecovery(disk, settings(log), 0, LogStart.BEGINNING)) {
            while (recovery.step((header, payload, place) -> {})) {
                // Reads to the end.
            }
            return recovery.end().index();
        }
    }

    @Test
    void theSmallFramesOfARoundShareOneSyncAndLargeOnesHaveTheirOwn() throws IOException {
        open(3);

        assertEquals(List.of("sync " + FILE), syncsOfARound(PAYLOAD_BYTES));
        assertEquals(3, syncsOfARound(800).size());
    }

    @Test
    void aSingleLogHasNoJournal() throws IOException {
        open(1);

        assertEquals(List.of("sync " + settings(0).path(1)), syncsOfARound(PAYLOAD_BYTES));
        assertEquals(List.of(), disk.list("journal"));
    }

    @Test
    void aJournalWaitsForRoom() throws IOException {
        open(3);
        disk.full(true);
        assertEquals(3, syncsOfARound(PAYLOAD_BYTES).size());

        disk.full(false);
        assertEquals(1, syncsOfARound(PAYLOAD_BYTES).size());
    }

    @Test
    void aReplayRestoresWhatThePageCacheHasLost() throws IOException {
        fiveRoundsAndNoPower();
        assertTrue(JournalReplay.isNeeded(disk));

        JournalReplay.run(disk);

        assertEquals(List.of(5L, 5L, 5L), List.of(recovered(0), recovered(1), recovered(2)));
        assertEquals(List.of(), disk.list("journal"));
    }

    @Test
    void aClosedLogNeedsNoReplay() throws IOException {
        open(3);
        round(PAYLOAD_BYTES);
        round(PAYLOAD_BYTES);
        logs.get(0).close();
        disk.crash();
        disk.restart();

        assertFalse(JournalReplay.isNeeded(disk));
        assertEquals(2, recovered(0));
    }

    @Test
    void aCleanStopLeavesNothingButTheLogs() throws IOException {
        open(2);
        round(PAYLOAD_BYTES);
        for (SegmentedLog log : logs) {
            log.close();
        }

        assertEquals(List.of(settings(0).path(1), settings(1).path(1)), disk.paths());
    }

    @Test
    void truncatedFramesDoNotComeBack() throws IOException {
        open(3);
        round(PAYLOAD_BYTES);
        round(PAYLOAD_BYTES);
        logs.get(0).truncateFrom(2);
        disk.crash();
        disk.restart();

        JournalReplay.run(disk);

        assertEquals(List.of(1L, 2L), List.of(recovered(0), recovered(1)));
    }

    @Test
    void aJournalKeepsItsWritesAfterASegmentHasFailedToSync() throws IOException {
        open(3);
        round(PAYLOAD_BYTES);
        disk.fail(SimulatedDisk.Operation.SYNC, 1);
        assertThrows(JournalFailedException.class, () -> round(800));

        assertThrows(JournalFailedException.class, logs.get(1)::close);
        assertEquals(
                2,
                JournalBatch.readAll(ByteBuffer.wrap(disk.content(FILE).bytes()))
                        .size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 9, 512, 517, 521, 700, 2_100})
    void damageBeforeTheLastBatchIsNoTornEnd(int offset) throws IOException {
        fiveRoundsAndNoPower();
        disk.flip(FILE, offset, 4);

        String refusal = assertThrows(DamagedLogException.class, () -> JournalReplay.run(disk))
                .getMessage();

        assertTrue(refusal.contains("in file " + FILE), refusal);
    }

    @Test
    void aLostJournalIsNamed() throws IOException {
        fiveRoundsAndNoPower();
        disk.deleteTree("journal");

        String refusal = assertThrows(DamagedLogException.class, () -> JournalReplay.run(disk))
                .getMessage();

        assertTrue(refusal.contains("missing in file " + FILE), refusal);
    }

    @Test
    void aDeletedReplicaStaysDeleted() throws IOException {
        fiveRoundsAndNoPower();
        disk.deleteTree("log-1");

        JournalReplay.run(disk);

        assertEquals(List.of(), disk.list("log-1"));
        assertEquals(5, recovered(2));
    }

    @Seeds(200)
    void aFinishedRoundSurvivesAPowerFailureAtAnyStepAndAnotherInTheReplay(long seed) throws IOException {
        random.setSeed(seed);
        open(3);
        failPowerWithin(400);
        assertThrows(IOException.class, () -> {
            while (true) {
                round(random.nextInt(10) == 0 ? 800 : 8 + random.nextInt(300));
            }
        });
        disk.restart();
        failPowerWithin(40);
        assertThrows(IOException.class, () -> {
            while (true) {
                JournalReplay.run(disk);
                disk.replace("later", new byte[1]);
            }
        });
        disk.restart();

        JournalReplay.run(disk);

        for (int log = 0; log < 3; log++) {
            long beyond = recovered(log) - durable[log];
            assertTrue(beyond == 0 || beyond == 1, "frames beyond the last round: " + beyond);
        }
    }

    private void failPowerWithin(int steps) {
        int[] left = {random.nextInt(steps)};
        disk.beforeStep(step -> {
            if (left[0]-- == 0) {
                disk.crash();
            }
        });
    }

    @Test
    void aFailedJournalRecoversOnceItsLogsHaveClosed() throws IOException {
        open(2);
        round(PAYLOAD_BYTES);
        disk.fail(SimulatedDisk.Operation.SYNC, 1);
        assertThrows(JournalFailedException.class, () -> round(800));
        for (SegmentedLog log : logs) {
            assertThrows(JournalFailedException.class, journal::recover);
            assertThrows(JournalFailedException.class, () -> log.hasRoom(1));
            assertThrows(JournalFailedException.class, log::close);
        }

        journal.recover();
        disk.crash();
        disk.restart();

        assertEquals(List.of(), disk.list("journal"));
        assertTrue(recovered(0) >= 1 && recovered(1) == 1);
    }

    @Test
    void aDamagedJournalStopsOnlyItsReplicasUntilTheAdviceIsFollowed() throws IOException {
        open(2);
        round(PAYLOAD_BYTES);
        disk.kill();
        disk.restart();
        disk.flip(FILE, 5, 4);

        JournalReplay.salvage(disk, name -> List.of("log-0", "log-1", "log-2"));

        JournalReplay.requireComplete(disk, "log-2");
        String refusal = assertThrows(DamagedLogException.class, () -> JournalReplay.requireComplete(disk, "log-1"))
                .getMessage();
        assertTrue(refusal.contains(FILE) && refusal.endsWith("delete log-1/incomplete."), refusal);
        disk.delete("log-1/incomplete");
        JournalReplay.requireComplete(disk, "log-1");
        assertEquals(1, recovered(1));
    }
}
