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
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Adjusts incoming AppendEntries requests before MicroRaft sees them, and its rejections before
 * they are sent.
 *
 * <p>Applied entries are identical everywhere, so they are stripped from a request; MicroRaft may
 * have discarded them. A rejection reports this member's applied index, so that the leader need not
 * back up entry by entry. This includes requests of an earlier term, whose sender may lead again
 * when the rejection arrives. Rejecting entries that directly follow the applied one is always
 * wrong. MicroRaft 0.7 does so forever if its log starts there with a conflicting entry, and must
 * then be restarted from an older position.
 *
 * <p>Used on the Raft loop.
 */
final class Appends {
    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    private final Tail tail;
    private final FrameMachine machine;
    private final Supplier<ReplicaRecord> saved;
    private final Runnable onWrongRefusal;
    private Optional<AppendEntriesRequest> current = Optional.empty();

    /**
     * @param saved the snapshot positions; the tail starts after the older one
     * @param onWrongRefusal restarts MicroRaft
     */
    Appends(Tail tail, FrameMachine machine, Supplier<ReplicaRecord> saved, Runnable onWrongRefusal) {
        this.tail = tail;
        this.machine = machine;
        this.saved = saved;
        this.onWrongRefusal = onWrongRefusal;
    }

    /** Returns {@code request} without applied entries, and remembers it as the current request. */
    AppendEntriesRequest next(AppendEntriesRequest request) {
        AppendEntriesRequest next = withoutApplied(request);
        current = Optional.of(next);
        return next;
    }

    /** Reduces {@code request} to a heartbeat, without entries or commit index. */
    AppendEntriesRequest heartbeat(AppendEntriesRequest request) {
        return next(emptied(request));
    }

    /** The same for a request that this member sends. */
    static AppendEntriesRequest emptied(AppendEntriesRequest request) {
        return with(request, AppendHead.of(request).withoutCommits(), List.of());
    }

    /** The refusal to send when the library refuses the request; empty if that would be wrong. */
    Optional<RaftMessage> refusal(AppendEntriesFailureResponse refusal) {
        AppendEntriesRequest request = current.orElseThrow();
        boolean isStale = refusal.getTerm() > request.getTerm();
        long applied = machine.appliedIndex();
        if (!isStale && applied > 0 && request.getPreviousLogIndex() == applied) {
            onWrongRefusal.run();
            return Optional.empty();
        }
        return Optional.of(MODELS.createAppendEntriesFailureResponseBuilder()
                .setGroupId(refusal.getGroupId())
                .setSender(refusal.getSender())
                .setTerm(refusal.getTerm())
                .setExpectedNextIndex(applied + 1)
                .setQuerySequenceNumber(refusal.getQuerySequenceNumber())
                .setFlowControlSequenceNumber(refusal.getFlowControlSequenceNumber())
                .build());
    }

    private AppendEntriesRequest withoutApplied(AppendEntriesRequest request) {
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
