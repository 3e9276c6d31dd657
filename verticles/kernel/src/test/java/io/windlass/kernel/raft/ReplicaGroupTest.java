package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three members that found a group, lose each other and find back. */
class ReplicaGroupTest {
    private static final int INTERVAL = 20;

    private final GroupRun group = new GroupRun(INTERVAL, "n1", "n2", "n3");

    @Test
    void threeEmptyDisksBecomeOneGroup() {
        group.startAll();
        for (int i = 0; i < 100; i++) {
            group.commit();
        }
        group.converge();
        for (String name : List.of("n1", "n2", "n3")) {
            assertEquals(Optional.of(group.leader().name()), group.member(name).leader());
        }
    }

    @Test
    void nobodyBeginsBeforeAllAreThere() {
        group.start("n1");
        group.start("n2");
        group.time().pass(3_000);
        assertEquals(List.of(), group.member("n1").told());
        group.start("n3");
        group.commit();
    }

    @Test
    void aFollowerThatWasAwayGetsWhatTheLibraryHasLetGo() {
        group.startAll();
        group.commit();
        String away = group.follower();
        group.kill(away, true);
        for (int i = 0; i < INTERVAL * 10; i++) {
            group.commit();
        }
        group.start(away);
        group.converge();
        assertEquals(1 + INTERVAL * 10, group.member(away).committed());
    }

    @Test
    void theOthersGoOnWithoutTheLeader() {
        group.startAll();
        for (int i = 0; i < INTERVAL * 3; i++) {
            group.commit();
        }
        String first = group.leader().name();
        group.kill(first, true);
        group.commit();
        assertNotEquals(first, group.leader().name());
        group.start(first);
        group.commit();
        group.converge();
    }

    /** As when each vote waits for a busy disk, see {@link ElectionTimes}. */
    @Test
    void votesThatTakeLongerThanAnElectionUsuallyDoesElectSomebody() {
        group.startAll();
        group.commit();
        group.setLatency(80);
        for (int i = 0; i < 5; i++) {
            String leader = group.leader().name();
            group.kill(leader, true);
            group.commit();
            group.start(leader);
            group.converge();
        }
    }

    @Test
    void followersThatWereStartedAgainNoticeTheEndOfTheirLeader() {
        group.startAll();
        group.commit();
        MemberRun leader = group.leader();
        for (String name : List.of("n1", "n2", "n3")) {
            if (!name.equals(leader.name())) {
                group.kill(name, true);
                group.start(name);
                group.time().pass(1_000);
                group.commit();
            }
        }
        assertEquals(leader, group.leader());
        group.kill(leader.name(), true);
        group.commit();
    }

    /** The entries of the old leader conflict with those of the new one, at a snapshot too. */
    @ParameterizedTest
    @ValueSource(ints = {36, 37, 38, 39, 40})
    void aDeposedLeaderGivesUpWhatNeverCommitted(int committed) {
        group.startAll();
        while (group.leader().committed() < committed) {
            group.commit();
        }
        MemberRun old = group.leader();
        group.cut(old.name());
        for (int i = 0; i < 5; i++) {
            old.propose();
        }
        group.time().pass(3_000);
        group.commit();
        group.heal();
        group.converge();
        for (int i = 0; i < INTERVAL * 2; i++) {
            group.commit();
        }
        group.converge();
        assertTrue(old.told().contains("following " + group.leader().name()));
    }

    @Test
    void aFollowersReadIsNotOlderThanItsQuestion() {
        group.startAll();
        group.commit();
        MemberRun follower = group.member(group.follower());
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            group.commit();
            long before = group.leader().committed();
            follower.consensus().confirm(done -> answers.add(done + " " + (follower.committed() >= before)));
        }
        assertTrue(group.time().until(() -> answers.size() == 20, 1_000));
        assertEquals(20, answers.stream().filter("true true"::equals).count());
    }

    @Test
    void whoeverIsCutOffCannotConfirm() {
        group.startAll();
        group.commit();
        MemberRun old = group.leader();
        group.cut(old.name());
        List<Boolean> answers = new ArrayList<>();
        old.consensus().confirm(answers::add);
        assertTrue(group.time().until(() -> !answers.isEmpty(), 3_000));
        assertEquals(List.of(false), answers);
    }

    @Test
    void aLeaderHandsOverWhileItsPartitionGoesOnProposing() {
        group.startAll();
        group.commit();
        for (int i = 0; i < 20; i++) {
            MemberRun old = group.leader();
            for (int j = 0; j < 5; j++) {
                old.propose();
            }
            long before = group.time().monotonicNanos();
            old.consensus().handOver(Optional.empty());
            assertTrue(group.time().until(() -> !old.decides(), 100));
            assertNotEquals(old.name(), group.leader().name());
            long millis = (group.time().monotonicNanos() - before) / VirtualTime.MILLI;
            assertTrue(millis < 20, millis + " ms");
            group.commit();
        }
        group.converge();
    }

    @Test
    void nobodyComesBetweenWhenALeaderHandsOverOnASlowNetwork() {
        group.startAll();
        group.slow(45);
        for (int i = 0; i < 40; i++) {
            group.commit();
            group.time().pass(500 + 7 * i);
            MemberRun old = group.leader();
            int term = old.term();
            old.consensus().handOver(Optional.empty());
            assertTrue(group.time().until(() -> !old.decides(), 100));
            assertEquals(term + 1, group.leader().term());
        }
    }

    @Test
    void aLeaderThatFindsNobodyToHandOverToGoesOn() {
        group.startAll();
        group.commit();
        MemberRun leader = group.leader();
        leader.consensus().handOver(Optional.of("n9"));
        assertFalse(group.time().until(() -> !leader.decides(), 500));
        assertEquals(leader, group.leader());
        group.commit();
        group.converge();
    }

    @Test
    void aNodeWhoseMemberHasStoppedIsNotAskedToLead() {
        group.startAll();
        group.commit();
        group.converge();
        MemberRun leader = group.leader();
        String stopped = group.follower();
        group.kill(stopped, false);
        group.time().pass(1_000);
        // when it is asked for, as by the node that shares partitions out
        leader.consensus().handOver(Optional.of(stopped));
        // then the leader does not wait for it
        assertFalse(group.time().until(() -> !leader.decides(), 500));
    }

    /** A proposal that builds on a refused one is not appended, even in the same term. */
    @Test
    void aProposalFromBeforeARefusalIsNotAppendedBehindIt() {
        group.startAll();
        group.commit();
        MemberRun leader = group.leader();
        String gone = group.follower();
        group.kill(gone, false);
        group.commit();
        leader.setPartitionDelay(VirtualTime.MILLI * 300);
        leader.consensus().handOver(Optional.of(gone));
        group.time().pass(250);
        leader.propose();
        group.time().pass(1_000);
        assertEquals(2, leader.committed());
        group.commit();
        assertEquals(3, leader.committed());
    }

    @Test
    void aNodeThatLostItsDiskIsAStrangerAndTakenInAgain() {
        group.startAll();
        for (int i = 0; i < INTERVAL * 5; i++) {
            group.commit();
        }
        String lost = group.follower();
        group.kill(lost, false);
        group.wipe(lost);
        group.start(lost);
        group.converge();
        group.time().pass(1_000);
        String other = group.leader().name();
        group.kill(other, true);
        group.commit();
        group.converge();
    }

    @Test
    void aNodeMayLoseItsDiskAgainBeforeItHasAVote() {
        group.startAll();
        group.commit();
        String lost = group.follower();
        for (int i = 0; i < 5; i++) {
            group.kill(lost, false);
            group.wipe(lost);
            group.start(lost);
            group.time().pass(80);
        }
        group.converge();
    }

    @Test
    void aLeaderIsElectedBehindNothingButChangesOfMembers() {
        GroupRun small = new GroupRun(3, "n1", "n2", "n3");
        small.startAll();
        small.commit();
        String leader = small.leader().name();
        String lost = small.followers().get(0);
        String other = small.followers().get(1);
        small.kill(other, false);
        small.start(other);
        for (int i = 0; i < 4; i++) {
            small.kill(lost, false);
            small.wipe(lost);
            small.start(lost);
            small.time().pass(1_000);
        }
        small.kill(leader, false);
        small.commit();
        assertEquals(List.of(), small.failed());
    }

    @Test
    void aReadNeedsNoFurtherEventWhenTheMembersHaveChanged() {
        group.startAll();
        group.commit();
        String lost = group.follower();
        group.kill(lost, false);
        group.wipe(lost);
        group.start(lost);
        group.time().pass(3_000);
        List<Boolean> answers = new ArrayList<>();
        group.leader().consensus().confirm(answers::add);
        group.member(lost).consensus().confirm(answers::add);
        group.time().pass(1_000);
        assertEquals(List.of(true, true), answers);
    }

    @Test
    void nobodyWaitsForNodesThatWereRemoved() {
        GroupRun five = new GroupRun(INTERVAL, "n1", "n2", "n3", "n4", "n5");
        five.startAll();
        five.commit();
        for (int i = 0; i < 2; i++) {
            String gone = five.follower();
            five.kill(gone, false);
            List<Boolean> answers = new ArrayList<>();
            five.leader().consensus().remove(gone, answers::add);
            assertTrue(five.time().until(() -> answers.equals(List.of(true)), 1_000));
        }
        five.kill(five.leader().name(), false);
        five.commit();
    }

    @Test
    void aMemberWhoseRowsDifferFromThoseOfMostStops() {
        group.startAll();
        group.commit();
        group.converge();
        group.member("n1").consensus().compare(1, 7);
        group.member("n2").consensus().compare(1, 8);
        group.time().pass(100);
        assertEquals(List.of(), group.failed());
        group.member("n3").consensus().compare(1, 7);
        group.time().pass(100);
        assertEquals(List.of("n2"), group.failed());
    }
}
