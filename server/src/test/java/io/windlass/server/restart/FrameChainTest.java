package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.resp.RunBatch;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A partition in the middle of an outcome that takes several frames. */
class FrameChainTest {
    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final Machine machine =
            new Machine(new SimulatedDisk(() -> 0), Limits.State.DEFAULT, List.of(feature, FormatFeature.ONLY)).boot();
    private final Partition partition = machine.partition();
    private final List<Reply> replies = new ArrayList<>();

    @BeforeEach
    void commitTheFirstFrame() {
        machine.formatInUse(FormatFeature.NEWEST);
        List<RespBatch.Line> lines = IntStream.range(0, 1_000)
                .mapToObj(i -> new RespBatch.Line("ZADD", List.of("chess", "1", "p".repeat(200) + i)))
                .toList();
        long before = partition.committed().sequence();
        partition.submit(feature, new RunBatch(new RespBatch(0, List.of(), List.of(), lines)), replies::add);
        machine.runUntil(() -> partition.committed().sequence() > before);
        assertEquals(List.of(), replies);
    }

    @Test
    void aStopWaitsForTheLastFrame() {
        List<Integer> repliesAtStop = new ArrayList<>();
        partition.stop(() -> repliesAtStop.add(replies.size()));
        machine.runUntil(() -> !repliesAtStop.isEmpty());

        assertEquals(List.of(1), repliesAtStop);
        assertTrue(replies.get(0).isAccepted());
    }

    @Test
    void readsGoOnWhenTheLeaderBeginsAgainInTheSameTerm() {
        List<Reply> reads = new ArrayList<>();
        partition.ask(feature, (state, now) -> new Finding.Found<>(Answer.done()), reads::add);
        assertEquals(List.of(), reads);

        partition.refused();
        partition.settled(1);

        assertEquals(1, reads.size());
    }
}
