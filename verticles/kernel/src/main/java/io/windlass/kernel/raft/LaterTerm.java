package io.windlass.kernel.raft;

import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;

/**
 * Makes a candidate adopt the higher term of a member that rejects its pre-vote.
 *
 * <p>MicroRaft keeps asking with the same term, so no leader is ever elected if that member's
 * vote is needed. It does adopt the term of a vote request, even one it denies, so the rejection is
 * turned into such a request.
 *
 * <p>A member that rejects for another reason, such as a short log, echoes the requested term,
 * which is the next one. No member is in that term, and adopting it would only disrupt the
 * candidate that can win.
 */
final class LaterTerm {
    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    /**
     * The rejections to wait for; fewer may belong to an election that another member is about to
     * win.
     */
    private static final int REFUSALS = 10;

    private final Object group;
    private int refusals;

    LaterTerm(Object group) {
        this.group = group;
    }

    /** Returns the message to pass to MicroRaft, whose current term is {@code term}. */
    RaftMessage in(int term, RaftMessage message) {
        if (!(message instanceof PreVoteResponse refusal) || refusal.isGranted() || refusal.getTerm() <= term + 1) {
            return message;
        }
        refusals++;
        if (refusals < REFUSALS) {
            return message;
        }
        refusals = 0;
        return MODELS.createVoteRequestBuilder()
                .setGroupId(group)
                .setSender(refusal.getSender())
                .setTerm(refusal.getTerm())
                .setLastLogTerm(0)
                .setLastLogIndex(0)
                .setSticky(true)
                .build();
    }
}
