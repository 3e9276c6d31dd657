package io.windlass.kernel.raft;

import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.RaftMessage;
import io.windlass.kernel.raft.messages.AppendHead;
import io.windlass.kernel.raft.messages.Tail;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import java.util.List;
import java.util.function.Supplier;

/**
 * Adjusts incoming AppendEntries requests before MicroRaft sees them, and its rejections before
 * they are sent.
 *
 * <p>Applied entries are identical everywhere, so they are stripped from a request; MicroRaft may
 * have discarded them. A rejection reports this member's applied index, so that the leader need not
 * back up entry by entry. This includes requests of an earlier term, whose sender may lead again
 * when the rejection arrives.
 *
 * <p>Used on the Raft loop.
 */
final class Appends {
    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    private final Tail tail;
    private final FrameMachine machine;
    private final Supplier<ReplicaRecord> saved;

    /**
     * @param saved the snapshot positions; the tail starts after the older one
     */
    Appends(Tail tail, FrameMachine machine, Supplier<ReplicaRecord> saved) {
        this.tail = tail;
        this.machine = machine;
        this.saved = saved;
    }

    /** Reduces a request that has to wait to a heartbeat, whose response says nothing of the waiting entries. */
    AppendEntriesRequest heartbeat(AppendEntriesRequest request) {
        return withoutApplied(numbered(emptied(request), 0));
    }

    /** Returns {@code request} with another flow control sequence number. */
    static AppendEntriesRequest numbered(AppendEntriesRequest request, long flow) {
        return with(request, AppendHead.of(request).numbered(flow), request.getLogEntries());
    }

    /** Returns {@code request} without entries or commit index. */
    static AppendEntriesRequest emptied(AppendEntriesRequest request) {
        return with(request, AppendHead.of(request).withoutCommits(), List.of());
    }

    /** The refusal to send when the library refuses a request. */
    RaftMessage refusal(AppendEntriesFailureResponse refusal) {
        long applied = machine.appliedIndex();
        return MODELS.createAppendEntriesFailureResponseBuilder()
                .setGroupId(refusal.getGroupId())
                .setSender(refusal.getSender())
                .setTerm(refusal.getTerm())
                .setExpectedNextIndex(applied + 1)
                .setQuerySequenceNumber(refusal.getQuerySequenceNumber())
                .setFlowControlSequenceNumber(refusal.getFlowControlSequenceNumber())
                .build();
    }

    /** Returns {@code request} without applied entries. */
    AppendEntriesRequest withoutApplied(AppendEntriesRequest request) {
        long applied = machine.appliedIndex();
        if (request.getPreviousLogIndex() >= applied) {
            return request;
        }
        List<LogEntry> entries = request.getLogEntries();
        int known = (int) Math.min(entries.size(), applied - request.getPreviousLogIndex());
        AppendHead head = AppendHead.of(request).behind(applied, term(applied));
        return with(request, head, entries.subList(known, entries.size()));
    }

    private static AppendEntriesRequest with(AppendEntriesRequest request, AppendHead head, List<LogEntry> entries) {
        return head.fill(MODELS.createAppendEntriesRequestBuilder())
                .setGroupId(request.getGroupId())
                .setSender(request.getSender())
                .setTerm(request.getTerm())
                .setLogEntries(entries)
                .build();
    }

    private int term(long index) {
        return tail.frame(index)
                .map(frame -> frame.header().term())
                .orElse(saved.get().older().term());
    }
}
