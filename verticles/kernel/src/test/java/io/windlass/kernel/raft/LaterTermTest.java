package io.windlass.kernel.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.windlass.kernel.raft.replica.Member;
import org.junit.jupiter.api.Test;

class LaterTermTest {
    private static final int OWN_TERM = 5;

    private final LaterTerm laterTerm = new LaterTerm(1);

    @Test
    void theTermOfAMemberThatIsAheadIsTakenOver() {
        RaftMessage seen = seenAfterManyRefusals(OWN_TERM + 2);

        assertEquals(OWN_TERM + 2, ((VoteRequest) seen).getTerm());
    }

    @Test
    void aTermThatARefusalOnlyRepeatsIsNotTakenOver() {
        RaftMessage refusal = refusal(OWN_TERM + 1);
        for (int i = 0; i < 100; i++) {
            assertSame(refusal, laterTerm.in(OWN_TERM, refusal));
        }
    }

    private RaftMessage seenAfterManyRefusals(int term) {
        RaftMessage seen = refusal(term);
        for (int i = 0; i < 100 && !(seen instanceof VoteRequest); i++) {
            seen = laterTerm.in(OWN_TERM, refusal(term));
        }
        return seen;
    }

    private static RaftMessage refusal(int term) {
        return new DefaultRaftModelFactory()
                .createPreVoteResponseBuilder()
                .setGroupId(1)
                .setSender(new Member("n2/1"))
                .setTerm(term)
                .setGranted(false)
                .build();
    }
}
