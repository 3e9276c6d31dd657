package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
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
    void manyErasuresShareARewriteAndLeaveNoTraceInTheFiles() throws IOException {
        endSeason();
        archiveTheSeason();
        machine.notes().clear();

        for (int user = 691; user <= MEMBERS; user++) {
            machine.call("DELETE /v1/users/{user_id}/scores", "user_id", "u" + user);
            pass(3);
        }
        assertEquals(
                1,
                machine.notes().stream()
                        .filter(note -> note.matches("wrote.*/final/.*"))
                        .count(),
                "" + machine.notes());
        for (int step = 0; step < 8; step++) {
            pass(40);
        }

        assertEquals("1\tu690\t690\t0", lines().get(1));
        assertEquals(
                List.of(true, false, false),
                Stream.of("u690", "u691", "u700").map(archives()::contains).toList());
        restart();
        assertTrue(JsonText.of(machine.call("GET " + BOARD, "id", "chess", "season", "1", "limit", "1")
                        .answer())
                .contains("u690"));
    }

    @Test
    void theFilesOfASeasonGoWithIt() throws IOException {
        endSeason();
        archiveTheSeason();
        machine.call("DELETE /v1/users/{user_id}/scores", "user_id", "u1");
        pass(3);
        assertTrue(archives().contains("u690"));
        String file = file();

        machine.call("DELETE " + BOARD + "/seasons/{season}", "id", "chess", "season", "1");
        for (int step = 0; step < 16; step++) {
            pass(40);
        }

        assertFalse(disk.list(DIRECTORY).contains(file.substring(DIRECTORY.length() + 1)));
        assertFalse(archives().contains("u690"));
    }

    private void archiveTheSeason() {
        machine.call("PUT " + BOARD + "/settings", "id", "chess", "reset", FieldType.NULL);
        for (int step = 0; step < 8; step++) {
            pass(15);
        }
    }

    private void pass(int seconds) {
        machine.submitDue();
        long end = machine.time().monotonicNanos() + seconds * 1_000_000_000L;
        machine.time().until(() -> machine.time().monotonicNanos() >= end);
    }

    /** The bytes of all sealed files. */
    private String archives() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String name : disk.list("partitions/1/archive")) {
            all.append(new String(disk.content("partitions/1/archive/" + name).bytes(), StandardCharsets.ISO_8859_1));
        }
        return all.toString();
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
