package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.layout.ScoreLayout;
import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.board.Player;
import io.windlass.features.leaderboard.core.BoardCommand;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.core.PutScores;
import io.windlass.features.leaderboard.resp.RunBatch;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.contract.JsonText;
import io.windlass.kernel.packed.Packed;
import io.windlass.kernel.partition.EventFeed;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leaderboard fills the memory of a real partition, and then leaves it for files. */
class BoardMemoryTest {
    private static final String BOARD = "/v1/leaderboards/{id}";
    private static final String FINAL = "partitions/1/final";

    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final SimulatedDisk disk = new SimulatedDisk(() -> 0);
    private Machine machine;
    private int players;

    @BeforeEach
    void fill() {
        Limits.State usual = Limits.State.DEFAULT;
        machine = new Machine(
                        disk,
                        new Limits.State(
                                usual.snapshotBytes(),
                                usual.snapshotEvents(),
                                3 << 20,
                                usual.ids(),
                                usual.keptNanos(),
                                usual.care()),
                        List.of(feature))
                .boot();
        machine.call("POST /v1/leaderboards", "id", "big");
        while (submit(new PutScores(
                        0,
                        0,
                        "big",
                        IntStream.range(players, players + 200)
                                .mapToObj(i -> new PutScores.Entry(Player.of(0, "big", "u" + i), i))
                                .toList()))
                .isAccepted()) {
            players += 200;
        }
    }

    @Test
    void onlyNewPlayersOfTheLargestLeaderboardAreRefused() {
        assertTrue(report("big", "new").answer().toString().contains("leaderboard \"big\""));
        assertTrue(report("big", "u1").isAccepted());
        assertTrue(machine.call("POST " + BOARD + "/scores", "id", "big", "user", "u1", "delta", 1L, "name", "Ann")
                .isAccepted());
        assertEquals(List.of(false, true, true), List.of(exec("big", "new"), exec("big", "u1"), exec("small", "new")));
        assertTrue(report("small", "other").isAccepted());
    }

    @Test
    void aPackedScoreOfAKnownPlayerPassesBesideARefusedOne() {
        ByteBuffer bytes = ByteBuffer.allocate(2 * ScoreLayout.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < 2; i++) {
            int at = i * ScoreLayout.BYTES;
            bytes.putLong(at, 1L + i)
                    .putLong(at + ScoreLayout.BOARD_AT, 1)
                    .put(at + ScoreLayout.LENGTH_AT, (byte) 2)
                    .put(at + ScoreLayout.USER_AT, (i == 0 ? "n1" : "u1").getBytes(StandardCharsets.UTF_8));
        }
        var packed = feature.packed()
                .get(0)
                .opener()
                .open(new Packed.Caller(0, false), bytes.array())
                .orElseThrow();
        AtomicBoolean isDone = new AtomicBoolean();
        machine.partition().submit(feature, packed, new int[] {0, 1}, () -> isDone.set(true));
        machine.runUntil(isDone::get);

        assertEquals(Optional.of(Unavailable.Reason.STORAGE_FULL), packed.unavailable(0));
        assertTrue(JsonText.of(machine.call("GET " + BOARD + "/users/{user}", "id", "big", "user", "u1")
                        .answer())
                .contains("\"score\":0"));
    }

    @Test
    void theEndOfTheSeasonMakesRoomAndItsFileIsWrittenFromTheArchive() throws IOException {
        machine.call("POST " + BOARD + "/seasons/{season}/end", "id", "big", "season", "1");
        work();
        assertTrue(report("big", "new").isAccepted());
        assertTrue(machine.note("sealed").isPresent());

        String file = FINAL + "/" + disk.list(FINAL).get(0);
        String fromMemory = text(file);
        disk.kill();
        disk.restart();
        disk.delete(file);
        machine.boot()
                .time()
                .until(() -> machine.note("wrote")
                        .or(() -> machine.note("final file failed"))
                        .isPresent());
        assertEquals(fromMemory, text(file));
        assertEquals(players + 1, fromMemory.lines().count());
    }

    @Test
    void aLateExportNamesALeaderboardThatOnlyAFileKnows() {
        report("big", "u1");
        long before = machine.partition().committed().sequence() - 1;
        submit(new BoardCommand.DeleteLeaderboard(0, "big", 0));
        work();
        for (int i = 0; i < 1_500; i++) {
            exec("match" + i, "ann");
            submit(new BoardCommand.DeleteLeaderboard(0, "match" + i, 0));
            if (i % 500 == 499) {
                work();
            }
        }
        assertTrue(machine.note("sealed").isPresent());
        exec("last", "ann");

        List<EventFeed.Batch> batches = new ArrayList<>();
        machine.partition().events().behind(before, false, batches::add);
        machine.time().until(() -> !batches.isEmpty());
        assertEquals("big/u1", batches.get(0).notices().get(0).notice().key());
    }

    /** Lets the leader send its due commands for two minutes. */
    private void work() {
        for (int poll = 0; poll < 12; poll++) {
            machine.submitDue();
            long end = machine.time().monotonicNanos() + 10_000_000_000L;
            machine.time().until(() -> machine.time().monotonicNanos() >= end);
        }
    }

    private String text(String file) throws IOException {
        try (var in =
                new GZIPInputStream(new ByteArrayInputStream(disk.content(file).bytes()))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Reply report(String id, String user) {
        return machine.call("POST " + BOARD + "/scores", "id", id, "user", user, "delta", 1L);
    }

    private boolean exec(String key, String member) {
        return submit(new RunBatch(new RespBatch(
                        0, List.of(), List.of(), List.of(new RespBatch.Line("ZINCRBY", List.of(key, "1", member))))))
                .isAccepted();
    }

    private Reply submit(Command<Leaderboards> command) {
        List<Reply> replies = new ArrayList<>();
        machine.submit(feature, command, replies::add);
        machine.time().until(() -> !replies.isEmpty());
        return replies.get(0);
    }
}
