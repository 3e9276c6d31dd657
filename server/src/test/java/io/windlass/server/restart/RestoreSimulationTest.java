package io.windlass.server.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.friends.FriendsFeature;
import io.windlass.features.friends.state.Pair;
import io.windlass.features.leaderboard.LeaderboardFeature;
import io.windlass.features.queue.QueueFeature;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.kernel.spi.queue.Unpacker;
import io.windlass.kernel.spi.ranks.SortedSets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/**
 * A group with skewed clocks is copied under load, works on, and is restored while its clients survive. Most seeds
 * copy as a backup of a running cluster does; the others copy replicas that lag, as a stopped node has them.
 */
class RestoreSimulationTest {
    private static final int USERS = 12;

    private int incarnation;
    private final QueueFeature queue = new QueueFeature(Unpacker.NONE, true).in(() -> incarnation);
    private final FriendsFeature friends = new FriendsFeature();
    private final LeaderboardFeature boards = new LeaderboardFeature(SortedSets.NONE);
    private final List<String> sent = new ArrayList<>();
    private SkewedGroup group;
    private Random random;

    @Seeds(10)
    void aTransactionIsWholeOrAbsentAndNoSessionComesTwice(long seed) throws IOException {
        SimulatedDisk disk = begin(seed);
        var producers = List.of("a", "b", "c", "d").stream()
                .map(name -> new SurvivingProducer(group, queue, name))
                .toList();
        producers.forEach(SurvivingProducer::start);
        group.pass(1_000);
        producers.forEach(one -> sent.addAll(one.acknowledged));
        group.pass(100);
        restore(seed, disk);
        producers.forEach(one -> one.acknowledged.clear());
        producers.forEach(SurvivingProducer::resume);
        group.pass(1_000);
        producers.forEach(SurvivingProducer::stop);
        group.pass(1_000);

        for (SurvivingProducer one : producers) {
            assertEquals(one.sessions.stream().distinct().toList(), one.sessions);
            assertTrue(one.acknowledged.size() > 1);
            sent.addAll(one.acknowledged);
        }
        assertWhole(sent);
    }

    @Seeds(10)
    void aSendForSeveralLogsIsWholeOrAbsent(long seed) throws IOException {
        SimulatedDisk disk = begin(seed);
        send(0);
        group.pass(1_000);
        List<String> before = List.copyOf(sent);
        restore(seed, disk);
        group.pass(7_000);

        assertWhole(before);
    }

    @Seeds(10)
    void allLogsHaveTheSameTopics(long seed) throws IOException {
        SimulatedDisk disk = begin(seed);
        repeat(
                0,
                step -> group.call(
                        queue, "PUT /v1/topics/{topic}", Map.of("topic", "t" + step, "partitions", 3L), any -> {}));
        restore(seed, disk);
        group.pass(1_000);

        assertAlike(log -> group.rows(queue, log).spreads.names());
    }

    @Seeds(10)
    void aFriendshipHasBothSidesOrNone(long seed) throws IOException {
        SimulatedDisk disk = begin(seed);
        repeat(
                0,
                step -> group.call(
                        friends,
                        (step % 3 == 0 ? "DELETE" : "PUT") + " /v1/users/{user_id}/friends/{friend_id}",
                        Map.of("user_id", "ann", "friend_id", "u" + random.nextInt(USERS)),
                        any -> {}));
        restore(seed, disk);
        group.pass(1_000);

        for (int user = 0; user < USERS; user++) {
            Pair pair = Pair.of(0, "ann", "u" + user);
            assertAlike(side -> group.rows(
                            friends,
                            (side == 0 ? pair.toFirst() : pair.toSecond())
                                    .partition(SkewedGroup.LOGS)
                                    .orElseThrow())
                    .friendship(pair)
                    .filter(row -> row.state().isFriendship())
                    .isPresent());
        }
    }

    @Seeds(10)
    void allPartitionsHaveTheSameSpreadLeaderboardsAndEveryTallyEnds(long seed) throws IOException {
        SimulatedDisk disk = begin(seed);
        repeat(0, step -> {
            String id = "b" + step / 6;
            if (step % 6 == 0) {
                group.call(boards, "POST /v1/leaderboards", Map.of("id", id, "partition", "hash"), any -> {});
            } else if (step % 6 == 5) {
                group.call(
                        boards,
                        "POST /v1/leaderboards/{id}/seasons/{season}/end",
                        Map.of("id", id, "season", "1"),
                        any -> {});
            }
        });
        restore(seed, disk);
        group.pass(2_000);

        assertAlike(log -> boards.shared(group.rows(boards, log)));
        for (int log = 0; log < SkewedGroup.LOGS; log++) {
            assertEquals(List.of(), boards.errands(group.rows(boards, log)));
        }
    }

    @Test
    void aCommitWithoutItsMarkersIsNotTakenForACircleOfWaits() throws IOException {
        aTransactionIsWholeOrAbsentAndNoSessionComesTwice(-173957798944252549L);
    }

    private SimulatedDisk begin(long seed) {
        random = new Random(seed);
        SimulatedDisk disk = new SimulatedDisk(random::nextLong);
        group = new SkewedGroup(random, List.of(queue, friends, boards));
        group.start(disk, seed % 2 == 0 ? 50 : 1_000_000);
        group.ask(queue, "PUT /v1/topics/{topic}", Map.of("topic", "orders", "partitions", 3L));
        group.pass(200);
        assertAlike(log -> group.rows(queue, log).topics.count());
        return disk;
    }

    private void repeat(int step, IntConsumer request) {
        request.accept(step);
        group.time.schedule(() -> repeat(step + 1, request), 20 * SkewedGroup.MILLI);
    }

    /** Sends every value twice, so that the second parcels leave no event in their logs. */
    private void send(int step) {
        String value = "v" + step / 2;
        var messages = List.of(0L, 1L, 2L).stream()
                .map(lane ->
                        Map.<String, Object>of("value", value, "partition", lane, "message_id", value + "-" + lane))
                .toList();
        group.call(
                queue, "POST /v1/topics/{topic}/messages", Map.of("topic", "orders", "messages", messages), reply -> {
                    assertTrue(reply.isAccepted());
                    sent.add(value);
                    send(step + 1);
                });
    }

    private void restore(long seed, SimulatedDisk disk) throws IOException {
        SimulatedDisk restored = SimulatedBackup.of(group, disk, random, seed % 2 > 0);
        group.pass(600);
        incarnation = 1 << 28;
        group.start(restored, 50);
    }

    private void assertWhole(List<String> acknowledged) {
        assertAlike(this::values);
        assertTrue(acknowledged.size() > 2 && values(0).containsAll(acknowledged));
    }

    private List<String> values(int lane) {
        Map<String, Object> page = group.ask(
                queue,
                "GET /v1/topics/{topic}/partitions/{partition}/messages",
                Map.of("topic", "orders", "partition", "" + lane, "limit", "1000"));
        return ((List<?>) page.get("messages"))
                .stream()
                        .map(one -> (String) ((Map<?, ?>) one).get("value"))
                        .sorted()
                        .toList();
    }

    private static void assertAlike(IntFunction<Object> ofLog) {
        for (int log = 1; log < SkewedGroup.LOGS; log++) {
            assertEquals(ofLog.apply(0), ofLog.apply(log));
        }
    }
}
