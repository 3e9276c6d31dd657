package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower's partition temporarily has no room for the entries that its leader sends. */
class FullFollowerTest {
    /** Of more bytes than may wait. */
    private static final int EVENTS = 1_500;

    /** The most frames between two questions for room, with the small segments of this group. */
    private static final int STEP = 3;

    private final GroupRun group = new GroupRun(20, "n1", "n2", "n3");
    private MemberRun leader;
    private MemberRun full;

    @BeforeEach
    void begin() {
        group.startAll();
        group.commit();
        group.converge();
        leader = group.leader();
        full = group.member(group.follower());
    }

    @Test
    void itIsToldNoMoreThanItsBoundUntilThereIsRoom() {
        full.setFull(true);
        propose();
        assertTrue(full.committed() < EVENTS, "" + full.committed());
        assertEquals(EVENTS + 1, leader.committed());
        full.setFull(false);
        group.converge();
    }

    /** Without its answers the leader would have no majority. */
    @Test
    void itAnswersItsLeaderMeanwhile() {
        group.kill(group.followers().get(1), false);
        int toldBefore = full.told().size();
        full.setFull(true);
        propose();
        assertTrue(leader.committed() < EVENTS, "" + leader.committed());
        assertTrue(leader.decides());
        assertEquals(toldBefore, full.told().size(), "" + full.told());
        full.setFull(false);
        assertTrue(group.time().until(() -> full.committed() == EVENTS + 1, 5_000));
        assertFalse(leader.told().contains("following nobody"), "" + leader.told());
    }

    @Test
    void itCatchesUpOnlyOneStepBeyondItsRoom() {
        group.cut(full.name());
        propose();
        group.heal();
        assertStopsWhereverItIsFull();
    }

    @Test
    void itReplaysItsOwnLogOnlyOneStepBeyondItsRoom() {
        propose();
        group.kill(full.name(), false);
        full = group.start(full.name());
        assertStopsWhereverItIsFull();
        group.commit();
        group.converge();
    }

    @Test
    void aStrongReadWaitsBehindTheFramesThatHaveNoRoom() {
        full.setFull(true);
        for (int i = 0; i < 10 * STEP; i++) {
            group.commit();
        }
        List<Long> seen = new ArrayList<>();
        full.consensus().confirm(isCurrent -> seen.add(isCurrent ? full.committed() : -1));
        group.time().pass(1_000);
        assertEquals(List.of(), seen);
        full.setFull(false);
        assertEquals(List.of(leader.committed()), seen);
    }

    private void assertStopsWhereverItIsFull() {
        for (int room = 100; room < EVENTS; room += 300) {
            full.setRoom(room);
            group.time().pass(3_000);
            assertTrue(full.committed() >= room && full.committed() <= room + STEP, room + ": " + full);
        }
        full.setFull(false);
        group.converge();
    }

    private void propose() {
        for (int i = 0; i < EVENTS; i++) {
            leader.propose();
            if (i % 50 == 0) {
                group.time().pass(5);
            }
        }
        group.time().pass(3_000);
    }
}
