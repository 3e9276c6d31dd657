package io.windlass.features.queue.groups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.Shop;
import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.membership.TopicSizes;
import io.windlass.kernel.feature.contract.FeatureContract;
import io.windlass.kernel.feature.contract.LiveRun;
import io.windlass.kernel.feature.contract.Seeds;
import io.windlass.kernel.spi.queue.ReaderGroups;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberSessionsTest {
    private static final Group.Id GROUP = new Group.Id(0, "shipping");
    private static final long SECOND = 1_000_000_000L;
    private static final String STATIC = ReaderGroups.staticId("pod", new UUID(0, 1).toString());

    private final Shop shop = new Shop();
    private final LiveRun<Topics> run = shop.live();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyHeartbeatGrantsAWholeSessionAndOnlyFormat4LogsIt(boolean isUpgrading) {
        run.fallBack(isUpgrading);
        form("a");
        int events = run.log().size();

        pass(7);
        submit(new Beat(GROUP, "a", generation()));
        pass(29);

        assertEquals(List.of("a"), members());
        assertEquals(isUpgrading ? events + 1 : events, run.log().size());
        pass(1);
        assertEquals(List.of(), members());
    }

    @Test
    void aHeartbeatThatOvertakesTheEvictionCounts() {
        form("a");
        pass(29);
        submit(new Beat(GROUP, "a", 1));
        pass(2);

        submit(new Leave(GROUP, List.of("a"), /* isForSilence= */ true));

        assertEquals(List.of("a"), members());
    }

    @Test
    void aNewLeaderGrantsAFreshSessionAndAFreshJoinPhase() {
        form("a");
        submit(join("b"));
        long joinedAtNanos = run.log().get(run.log().size() - 1).moment().timeNanos();

        ((QueueFeature) run.feature()).lead(run.decided(), joinedAtNanos + 100 * SECOND);
        pass(129);

        assertEquals(List.of("a", "b"), members());
        pass(1);
        assertEquals(List.of("b"), members());
    }

    @Test
    void aFollowerOutlastsItsSessionWhileItWaitsForTheLeader() {
        List.of("a", "b", "a").forEach(member -> submit(join(member)));
        sync("b");

        passBeating(50, "a");
        sync("a");
        pass(29);

        assertEquals(List.of("a", "b"), members());
        assertEquals(Group.Phase.STABLE, group().state().phase());
    }

    @Test
    void aStaticMemberMayMissTheJoinPhaseButNotTheSyncPhase() {
        form(STATIC, "slow");
        submit(join("b"));

        passBeating(60, STATIC, "slow");
        assertEquals(List.of(STATIC, "b"), members());
        assertEquals("b", group().state().leader());

        sync("b");
        passBeating(60, STATIC, "b");
        assertEquals(List.of("b"), members());
    }

    @Test
    void aReservedIdIsNoMemberAndHoldsTheJoinPhaseForOneSession() {
        submit(ReserveMemberId.of(join("ghost")));
        submit(join("a"));
        submit(join("a"));
        assertEquals(List.of("a"), members());
        assertEquals(0, generation());

        pass(30);

        assertEquals(1, generation());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
    void anUpgradeMayEndAtAnyStepOfARebalance(int stepsInFormat4) {
        List<Runnable> steps = List.of(
                () -> form("a"),
                () -> submit(join("b")),
                () -> passBeating(10, "a"),
                () -> submit(join("a")),
                () -> sync("b"),
                () -> sync("a"),
                () -> passBeating(200, "a", "b"));
        for (int i = 0; i < steps.size(); i++) {
            run.fallBack(i < stepsInFormat4);
            steps.get(i).run();
        }

        assertEquals(List.of("a", "b"), members());
        assertEquals(2, generation());
        assertEquals(Group.Phase.STABLE, group().state().phase());
        assertTrue(group().roster().isPresent());
        FeatureContract.checkReplay(run.feature(), run, run.log().size() / 2);
    }

    @Seeds(20)
    void membersByHttpStayForExactlyTheirSessionsWhileOthersComeAndGo(long seed) {
        Random random = new Random(seed);
        Map<String, Integer> heardAt = new LinkedHashMap<>();
        for (int second = 0; second < 200; second++) {
            String member = "m" + random.nextInt(20);
            if (random.nextInt(5) == 0) {
                submit(new Leave(GROUP, List.of(member), /* isForSilence= */ false));
                heardAt.remove(member);
            } else {
                submit(heardAt.put(member, second) == null ? joinByHttp(member) : new Beat(GROUP, member, -1));
            }
            pass(1);
            heardAt.values().remove(second - 29);
            assertEquals(List.copyOf(heardAt.keySet()), members());
        }
    }

    @Test
    void twoThousandMembersByHttpShareThePartitions() {
        shop.put("orders", "partitions", 1_000L);
        IntStream.range(0, 2_000).forEach(i -> submit(joinByHttp("m" + i)));

        pass(1);

        assertEquals(
                Map.of(0, 1_000L, 1, 1_000L),
                shop.state()
                        .readers
                        .members(group())
                        .collect(Collectors.groupingBy(
                                one -> Assignment.assigned(one.assignment())
                                        .all()
                                        .size(),
                                Collectors.counting())));
    }

    /** Makes a stable group. */
    private void form(String... members) {
        List.of(members).forEach(member -> submit(join(member)));
        submit(join(members[0]));
        List.of(members).forEach(this::sync);
    }

    private static Join join(String member) {
        return join(member, "consumer", List.of(new GroupMember.Protocol("range", Bytes.NONE)));
    }

    private static Join join(String member, String type, List<GroupMember.Protocol> protocols) {
        return new Join(GROUP, member, true, "", new GroupMember.Times(30 * SECOND, 60 * SECOND), type, protocols);
    }

    private static Join joinByHttp(String member) {
        return join(member, "", TopicSizes.protocols(List.of("orders"), Sharing.PARTITIONS, Map.of()));
    }

    private void sync(String member) {
        submit(new Assign(GROUP, member, generation(), List.of()));
    }

    private void passBeating(int seconds, String... members) {
        for (int passed = 0; passed < seconds; passed += 10) {
            List.of(members).forEach(member -> submit(new Beat(GROUP, member, generation())));
            pass(10);
        }
    }

    private void pass(int seconds) {
        run.pass(seconds * SECOND);
        run.commitAll();
    }

    private void submit(QueueCommand command) {
        run.submit(command);
        run.commitAll();
    }

    private Group group() {
        return shop.state().readers.group(GROUP);
    }

    private int generation() {
        return group().state().generation();
    }

    private List<String> members() {
        return shop.state()
                .readers
                .members(group())
                .map(one -> one.id().member())
                .toList();
    }
}
