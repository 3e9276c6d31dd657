package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.raft.messages.AppendHead;
import io.windlass.kernel.raft.messages.Envelope;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Messages that arrive when their sender or their receiver leads again in a later term. */
class LateAppendTest {
    /** A leader of an earlier term had entries up to here, which were replaced. */
    private static final long REPLACED = 100;

    private final GroupRun group = new GroupRun(20, "n1", "n2", "n3");
    private MemberRun leader;
    private MemberRun follower;

    @BeforeEach
    void begin() {
        group.startAll();
        group.commit();
        group.converge();
        leader = group.leader();
        follower = group.member(group.follower());
    }

    @Test
    void refusingAnAppendOfAnEarlierTermClaimsNoMoreThanWasApplied() throws IOException {
        AppendHead head = new AppendHead(REPLACED, leader.term() - 1, 0, 0, 0);
        Sink append = from(leader, Envelope.Kind.APPEND).u32(leader.term() - 1);

        follower.received(leader.name(), head.write(append).toBytes());

        assertFollowerGetsWhatCommits();
    }

    @Test
    void anAnswerOfAnEarlierTermSaysNothingAboutTheLogOfThisOne() throws IOException {
        Sink appended = from(follower, Envelope.Kind.APPENDED).u32(leader.term() - 1);

        leader.received(follower.name(), appended.u64(REPLACED).u64(0).u64(0).toBytes());

        assertFollowerGetsWhatCommits();
    }

    private Sink from(MemberRun sender, Envelope.Kind kind) throws IOException {
        return new Envelope(kind, group.id(sender.name()), "").open(64);
    }

    private void assertFollowerGetsWhatCommits() {
        group.time().pass(10);
        group.commit();
        group.converge();
        assertEquals(2, follower.committed());
        assertEquals(leader, group.leader());
    }
}
