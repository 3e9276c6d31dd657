package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.wire.Sink;
import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.leaderboard.board.BoardKeys;
import io.windlass.features.leaderboard.core.Leaderboards;
import io.windlass.features.leaderboard.resp.RunBatch;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.log.RestoreGap;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.protocol.RespBatch;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.simulation.SimulatedDisk;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A partition in the middle of an outcome that takes several frames. */
class FrameChainTest {
    private static final int MEMBERS = 1_000;
    private static final String NAME = "p".repeat(200);
    private static final Limits.State FREQUENT_SNAPSHOTS = new Limits.State(1L << 30, 150, Long.MAX_VALUE);

    private final LeaderboardFeature feature = new LeaderboardFeature();
    private final List<Reply> replies = new ArrayList<>();
    private SimulatedDisk disk;
    private Machine machine;

    @Test
    void aCrashAfterAnyFrameLeavesAllOrNothing() {
        for (Limits.State state : List.of(Limits.State.DEFAULT, FREQUENT_SNAPSHOTS)) {
            Set<Integer> sizes = new TreeSet<>();
            for (int frames = 1; replies.isEmpty(); frames++) {
                begin(state);
                for (int i = 0; i < frames && replies.isEmpty(); i++) {
                    commitAFrame();
                }
                crash();
                machine.boot();
                sizes.add(sizeRead());
                assertFalse(machine.partition().isInStep());
            }
            assertEquals(Set.of(0, MEMBERS), sizes);
            replies.clear();
        }
    }

    @Test
    void aRestoredNodeFinishesAlthoughItCrashesToo() throws IOException {
        beginToApply();
        crash();
        long now = Instant.parse("2027-01-01T00:00:00Z").getEpochSecond();
        RestoreGap.append(disk, machine.log(), TimeUnit.SECONDS.toNanos(now));
        machine.boot();
        commitAFrame();
        assertTrue(size() < MEMBERS);
        crash();
        machine.boot();

        assertEquals(MEMBERS, sizeRead());
    }

    @Test
    void theHistoryOfAScoreFindsTheEventsOfTheChain() {
        begin(Limits.State.DEFAULT);
        machine.runUntil(() -> !replies.isEmpty());

        Reply history = machine.call("GET /v1/leaderboards/{id}/users/{user}/history", "id", "chess", "user", "u0");

        assertTrue(history.isAccepted(), history::toString);
    }

    @Test
    void aCommandIsDecidedOnceAlsoBehindAnother() {
        boot(Limits.State.DEFAULT);
        Counted large = new Counted(large(), new AtomicInteger());
        machine.partition()
                .submit(feature, batch(List.of(new RespBatch.Line("ZADD", List.of("go", "1", "a")))), reply -> {});
        machine.partition().submit(feature, large, replies::add);

        machine.runUntil(() -> size() > 0);
        crash();
        machine.boot();

        assertEquals(1, large.decisions.get());
        assertEquals(MEMBERS, sizeRead());
        assertTrue(machine.call("GET /v1/leaderboards/{id}/users/{user}/history", "id", "chess", "user", "u0")
                .isAccepted());
    }

    private record Counted(RunBatch batch, AtomicInteger decisions) implements Command<Leaderboards> {
        @Override
        public int type() {
            return batch.type();
        }

        @Override
        public void write(Sink sink) {
            batch.write(sink);
        }

        @Override
        public Outcome<Leaderboards> decide(Leaderboards state, Moment moment) {
            decisions.incrementAndGet();
            return batch.decide(state, moment);
        }
    }

    @Test
    void aStopWaitsForTheLastFrame() {
        beginToApply();
        List<Integer> repliesAtStop = new ArrayList<>();
        machine.partition().stop(() -> repliesAtStop.add(replies.size()));
        machine.runUntil(() -> !repliesAtStop.isEmpty());

        assertEquals(List.of(1), repliesAtStop);
        assertTrue(replies.get(0).isAccepted());
    }

    @Test
    void aLeaderThatBeginsAgainInTheSameTermFinishes() {
        beginToApply();
        machine.partition().refused();
        long drained = machine.time().epochNanos() + TimeUnit.MILLISECONDS.toNanos(500);
        machine.runUntil(() -> machine.time().epochNanos() > drained);
        assertTrue(size() < MEMBERS);

        machine.partition().settled(1);
        machine.partition().leading(1);

        assertEquals(MEMBERS, sizeRead());
    }

    private void begin(Limits.State state) {
        boot(state);
        machine.partition().submit(feature, large(), replies::add);
    }

    private void boot(Limits.State state) {
        disk = new SimulatedDisk(() -> 0);
        machine = new Machine(disk, state, List.of(feature, FormatFeature.ONLY)).boot();
        machine.formatInUse(FormatFeature.NEWEST);
    }

    private static RunBatch large() {
        List<RespBatch.Line> lines = new ArrayList<>();
        IntStream.range(1, MEMBERS)
                .forEach(i -> lines.add(new RespBatch.Line("ZADD", List.of("chess", "1", NAME + i))));
        lines.add(0, new RespBatch.Line("ZADD", List.of("chess", "1", "u0")));
        lines.add(new RespBatch.Line("ZADD", List.of("chess", "2", "u0")));
        return batch(lines);
    }

    private static RunBatch batch(List<RespBatch.Line> lines) {
        return new RunBatch(new RespBatch(0, List.of(), List.of(), lines));
    }

    private void beginToApply() {
        begin(Limits.State.DEFAULT);
        machine.runUntil(() -> size() > 0);
        assertEquals(List.of(), replies);
    }

    private void commitAFrame() {
        long before = machine.partition().committed().sequence();
        machine.runUntil(() -> machine.partition().committed().sequence() > before);
    }

    private void crash() {
        disk.crash();
        disk.restart();
    }

    private int size() {
        Leaderboards state = machine.partition().committed(feature);
        return state.find(BoardKeys.name(0, "chess")).map(state.view()::size).orElse(0);
    }

    /** The size that the first reader sees, once the chain has ended. */
    private int sizeRead() {
        List<Integer> seen = new ArrayList<>();
        machine.partition().ask(feature, (state, now) -> new Finding.Found<>(Answer.done()), reply -> seen.add(size()));
        machine.runUntil(() -> !seen.isEmpty()
                && !machine.partition().committed(FormatFeature.ONLY).chain().isOpen());
        assertEquals(size(), seen.get(0));
        return seen.get(0);
    }
}
