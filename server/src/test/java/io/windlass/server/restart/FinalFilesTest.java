package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The final standings of each season reach a file, despite any process or disk failure. */
class FinalFilesTest {
    private static final String DIRECTORY = "partitions/1/final";
    private static final String BOARD = "/v1/leaderboards/{id}";
    private static final int MEMBERS = 700;

    private final SimulatedDisk disk = new SimulatedDisk(new Random(1)::nextLong);
    private Machine machine;

    @BeforeEach
    void playUntilTheSeasonIsOver() {
        boot();
        machine.call("POST /v1/leaderboards", "id", "chess", "reset", "* * * * *");
        for (long points = 1; points <= MEMBERS; points++) {
            machine.call("POST " + BOARD + "/scores", "id", "chess", "user", "u" + points, "delta", points);
        }
        long end = machine.time().monotonicNanos() + 59_000_000_000L;
        machine.time().until(() -> machine.time().monotonicNanos() >= end);
    }

    @Test
    void theStandingsAreWrittenWhenTheSeasonEnds() throws IOException {
        // when
        endSeason();
        // then
        List<String> lines = lines();
        assertEquals("rank\tuser\tscore\tsubscore", lines.get(0));
        assertEquals("1\tu700\t700\t0", lines.get(1));
        assertEquals("700\tu1\t1\t0", lines.get(MEMBERS));
        assertEquals(MEMBERS + 1, lines.size());
    }

    @Test
    void aNewProcessWritesWhatIsMissingAndNothingElse() throws IOException {
        endSeason();
        String file = file();
        // when
        restart();
        machine.time().settle();
        // then
        assertFalse(machine.note("wrote").isPresent(), "" + machine.notes());
        // when the disk has lost it
        disk.delete(file);
        restart();
        // then
        awaitFile();
        assertEquals(file, file());
    }

    @Test
    void aScoreThatIsRevokedLaterChangesTheFile() throws IOException {
        endSeason();
        String before = file();
        machine.notes().clear();
        // when
        machine.call(
                "POST " + BOARD + "/users/{user}/revoke",
                "id",
                "chess",
                "user",
                "u700",
                "season",
                "1",
                "from",
                "1:1",
                "reason",
                "a bot");
        // then
        awaitFile();
        assertNotEquals(before, file());
        assertEquals("1\tu699\t699\t0", lines().get(1));
    }

    @Test
    void aFullDiskDelaysTheFile() throws IOException {
        disk.full(true);
        machine.submitDue();
        machine.time().until(() -> machine.note("final file failed").isPresent());
        assertTrue(disk.list(DIRECTORY).isEmpty());
        // when
        disk.full(false);
        // then
        awaitFile();
        assertEquals(MEMBERS + 1, lines().size());
    }

    private void boot() {
        machine = new Machine(disk, Limits.State.DEFAULT, List.of(new LeaderboardFeature())).boot();
    }

    private void restart() {
        disk.kill();
        disk.restart();
        boot();
    }

    private void endSeason() {
        machine.submitDue();
        awaitFile();
    }

    private void awaitFile() {
        machine.time().until(() -> machine.note("wrote").isPresent());
    }

    /** The path of the only such file. */
    private String file() throws IOException {
        List<String> names = disk.list(DIRECTORY);
        assertEquals(1, names.size(), "" + names);
        return DIRECTORY + "/" + names.get(0);
    }

    private List<String> lines() throws IOException {
        byte[] compressed = disk.content(file()).bytes();
        try (GZIPInputStream text = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
    }
}
