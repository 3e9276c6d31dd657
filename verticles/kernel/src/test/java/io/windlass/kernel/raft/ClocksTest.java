package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three members whose clocks differ. */
class ClocksTest {
    private final GroupRun group = new GroupRun(20, "n1", "n2", "n3");

    @Test
    void aNodeWithAWrongClockDoesNotLead() {
        group.startAll();
        group.commit();
        String wrong = group.leader().name();
        group.member(wrong).setClockAhead(VirtualTime.MILLI * 700);
        group.time().pass(3_000);
        for (int i = 0; i < 5; i++) {
            String leader = group.leader().name();
            assertNotEquals(wrong, leader);
            group.kill(leader, true);
            group.start(leader);
            group.time().pass(1_500);
        }
        group.commit();
    }

    @Test
    void aNodeWithAWrongClockIsNotAskedToLead() {
        group.startAll();
        group.time().pass(3_000);
        String leader = group.leader().name();
        String wrong = group.follower();
        group.member(wrong).setClockAhead(VirtualTime.MILLI * 2_000);
        group.time().pass(2_000);
        int term = group.leader().term();
        // when it is asked for again and again, as by the node that shares partitions out
        for (int i = 0; i < 20; i++) {
            group.member(leader).consensus().handOver(Optional.of(wrong));
            group.time().pass(900 + i);
        }
        // then nobody has held an election
        assertEquals(leader, group.leader().name());
        assertEquals(term, group.leader().term());
        // and with a right clock it leads
        group.member(wrong).setClockAhead(0);
        group.time().pass(2_000);
        group.member(leader).consensus().handOver(Optional.of(wrong));
        group.time().pass(500);
        assertEquals(wrong, group.leader().name());
    }

    /** The wrong node alone has the last entry, so it must win the election and then pass the lead on. */
    @ParameterizedTest
    @CsvSource({"30, 3000", "-30, 3000", "30, 0"})
    void aWrongClockDecidesNothingWhileANodeIsDown(long days, int comparedMillis) {
        group.startAll();
        group.commit();
        String leader = group.leader().name();
        String right = group.followers().get(0);
        String wrong = group.followers().get(1);
        long aheadNanos = TimeUnit.DAYS.toNanos(days);
        group.member(wrong).setClockAhead(aheadNanos);
        group.time().pass(comparedMillis);
        group.kill(right, true);
        group.commit();
        group.kill(leader, true);
        if (comparedMillis == 0) {
            group.kill(wrong, true);
            group.start(wrong);
            group.member(wrong).setClockAhead(aheadNanos);
        }
        group.start(right);

        group.time().pass(10_000);

        assertFalse(group.member(wrong).told().contains("leading"));
        assertEquals(right, group.leader().name());
        group.commit();
    }

    @Test
    void twoNodesWhoseClocksSteppedTogetherElectALeader() {
        group.startAll();
        group.commit();
        List<String> left = group.followers();
        group.kill(group.leader().name(), true);
        left.forEach(name -> group.member(name).setClockAhead(TimeUnit.DAYS.toNanos(30)));

        group.commit();
    }
}
