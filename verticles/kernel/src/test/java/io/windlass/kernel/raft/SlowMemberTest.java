package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With the small snapshot interval the entries come from the log, and with the large one from the library. */
class SlowMemberTest {
    private static final int EVENTS = 200;
    private static final int EVENT_BYTES = 900;
    private static final byte FILL = 0x5A;

    private long sentEvents;

    @ParameterizedTest
    @CsvSource({"5, true", "1000, true", "5, false", "1000, false"})
    void aLearnerOrVoterThatAnswersLateIsSentEachEntryOnce(int snapshotInterval, boolean isLearner) {
        GroupRun group = started(snapshotInterval);
        String slow = group.follower();
        group.kill(slow, false);
        propose(group);
        if (isLearner) {
            group.wipe(slow);
        }
        group.delayTo(slow, 2_000);
        group.tap(slow, this::countEvents);

        MemberRun member = group.start(slow);

        assertTrue(group.time().until(() -> member.committed() == EVENTS + 1, 600_000), member::toString);
        assertEquals(EVENTS, sentEvents);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 1_000})
    void aFollowerThatAppliesSlowlyIsSentEachEntryOnce(int snapshotInterval) {
        GroupRun group = started(snapshotInterval);
        MemberRun full = group.member(group.follower());
        group.tap(full.name(), this::countEvents);

        full.setFull(true);
        propose(group);
        group.time().pass(5_000);
        assertTrue(full.committed() < EVENTS, full::toString);
        full.setFull(false);

        group.converge();
        assertEquals(EVENTS, sentEvents);
    }

    private static GroupRun started(int snapshotInterval) {
        GroupRun group = new GroupRun(snapshotInterval, "n1", "n2", "n3");
        group.startAll();
        group.commit();
        group.converge();
        return group;
    }

    private static void propose(GroupRun group) {
        byte[] event = new byte[EVENT_BYTES];
        Arrays.fill(event, FILL);
        for (int i = 0; i < EVENTS; i++) {
            group.leader().propose(event);
            group.time().pass(10);
        }
    }

    private void countEvents(byte[] message) {
        int run = 0;
        for (byte one : message) {
            run = one == FILL ? run + 1 : 0;
            sentEvents += run == EVENT_BYTES ? 1 : 0;
        }
    }
}
