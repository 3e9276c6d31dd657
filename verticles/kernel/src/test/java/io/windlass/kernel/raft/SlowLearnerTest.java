package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlowLearnerTest {
    private static final int EVENTS = 200;
    private static final int EVENT_BYTES = 900;

    /** With the small interval the entries come from the log, and with the large one from the library. */
    @ParameterizedTest
    @ValueSource(ints = {5, 1_000})
    void aLearnerThatAnswersLateIsNotSentItsEntriesWithEveryHeartbeat(int snapshotInterval) {
        GroupRun group = new GroupRun(snapshotInterval, "n1", "n2", "n3");
        group.startAll();
        for (int i = 0; i < EVENTS; i++) {
            group.leader().propose(new byte[EVENT_BYTES]);
            group.time().pass(10);
        }
        String slow = group.follower();
        group.kill(slow, false);
        group.wipe(slow);
        group.delayTo(slow, 2_000);
        long before = group.bytesSentTo(slow);

        MemberRun learner = group.start(slow);

        assertTrue(group.time().until(() -> learner.committed() == EVENTS, 600_000), learner::toString);
        long copies = (group.bytesSentTo(slow) - before) / (EVENTS * EVENT_BYTES);
        assertTrue(copies <= 6, "the log was sent " + copies + " times");
    }
}
