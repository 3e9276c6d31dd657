package io.windlass.kernel.raft;

import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Makes the leader of an even number of voters wait for more than half of them.
 *
 * <p>MicroRaft commits with two of four voters, since an election needs three (flexible
 * quorums). That is unsafe next to a change of members: the two who commit among four, and the two
 * who elect among the three that remain, may be different ones. Every move passes through such a
 * change. So the library learns of a follower's progress only as far as half of the voters, the
 * leader not counted, have come; the leader syncs an entry before it reads any answer.
 *
 * <p>Used on the Raft loop.
 */
final class Majority {
    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();
    private static final int VOTERS_MIN = 4;

    private final Map<RaftEndpoint, Follower> followers = new HashMap<>();
    private int term;

    /** The progress that a follower has reported, and the part that the library knows. */
    private static final class Follower {
        private long index;
        private long query;
        private long flow;
        private long toldIndex;
        private long toldQuery;
    }

    /** Returns the responses that the library gets in place of {@code response}. */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<AppendEntriesSuccessResponse> count(AppendEntriesSuccessResponse response, Collection<RaftEndpoint> voters) {
        boolean isEven = voters.size() >= VOTERS_MIN && voters.size() % 2 == 0;
        if (!isEven || !voters.contains(response.getSender())) {
            return List.of(response);
        }
        if (response.getTerm() != term) {
            term = response.getTerm();
            followers.clear();
        }
        followers.keySet().retainAll(voters);
        Follower sender = followers.computeIfAbsent(response.getSender(), any -> new Follower());
        sender.index = Math.max(sender.index, response.getLastLogIndex());
        sender.query = Math.max(sender.query, response.getQuerySequenceNumber());
        sender.flow = response.getFlowControlSequenceNumber();
        long index = reachedBy(voters.size() / 2, follower -> follower.index);
        long query = reachedBy(voters.size() / 2, follower -> follower.query);
        List<AppendEntriesSuccessResponse> told = new ArrayList<>();
        for (RaftEndpoint voter : voters) {
            Follower one = followers.get(voter);
            boolean isWhole = one == sender && one.index <= index && one.query <= query;
            if (one != null && (advance(one, index, query) || isWhole)) {
                told.add(response(response.getGroupId(), voter, one));
            }
        }
        return told;
    }

    private long reachedBy(int count, ToLongFunction<Follower> progress) {
        long[] all = followers.values().stream().mapToLong(progress).sorted().toArray();
        return all.length < count ? 0 : all[all.length - count];
    }

    private static boolean advance(Follower one, long index, long query) {
        long before = one.toldIndex + one.toldQuery;
        one.toldIndex = Math.max(one.toldIndex, Math.min(one.index, index));
        one.toldQuery = Math.max(one.toldQuery, Math.min(one.query, query));
        return one.toldIndex + one.toldQuery > before;
    }

    private AppendEntriesSuccessResponse response(Object group, RaftEndpoint voter, Follower one) {
        return MODELS.createAppendEntriesSuccessResponseBuilder()
                .setGroupId(group)
                .setSender(voter)
                .setTerm(term)
                .setLastLogIndex(one.toldIndex)
                .setQuerySequenceNumber(one.toldQuery)
                .setFlowControlSequenceNumber(one.flow)
                .build();
    }
}
