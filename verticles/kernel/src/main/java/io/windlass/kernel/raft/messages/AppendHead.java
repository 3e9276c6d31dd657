package io.windlass.kernel.raft.messages;

import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesRequest.AppendEntriesRequestBuilder;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;

/**
 * The fields of an AppendEntries request other than its entries.
 *
 * @param previous the index of the entry before the first one, 0 if there is none
 * @param previousTerm its term
 * @param commitIndex how far the log has committed
 * @param query MicroRaft's query sequence number, echoed in the response
 * @param flow MicroRaft's flow control sequence number, echoed in the response
 */
public record AppendHead(long previous, int previousTerm, long commitIndex, long query, long flow) {
    public static AppendHead of(AppendEntriesRequest append) {
        return new AppendHead(
                append.getPreviousLogIndex(),
                append.getPreviousLogTerm(),
                append.getCommitIndex(),
                append.getQuerySequenceNumber(),
                append.getFlowControlSequenceNumber());
    }

    public Sink write(Sink sink) {
        return sink.u64(previous).u32(previousTerm).u64(commitIndex).u64(query).u64(flow);
    }

    static AppendHead read(Source source) {
        return new AppendHead(source.u64(), source.u32(), source.u64(), source.u64(), source.u64());
    }

    public AppendEntriesRequestBuilder fill(AppendEntriesRequestBuilder builder) {
        return builder.setPreviousLogIndex(previous)
                .setPreviousLogTerm(previousTerm)
                .setCommitIndex(commitIndex)
                .setQuerySequenceNumber(query)
                .setFlowControlSequenceNumber(flow);
    }

    /** Returns a copy with commit index 0, so that the receiver applies nothing. */
    public AppendHead withoutCommits() {
        return new AppendHead(previous, previousTerm, 0, query, flow);
    }

    /** Returns a copy whose commit index is at least {@code index}. */
    public AppendHead committing(long index) {
        return new AppendHead(previous, previousTerm, Math.max(commitIndex, index), query, flow);
    }

    /** Returns a copy with another flow control sequence number; the leader awaits no response to 0. */
    public AppendHead numbered(long number) {
        return new AppendHead(previous, previousTerm, commitIndex, query, number);
    }

    /** Returns a copy with another previous entry. */
    public AppendHead behind(long index, int term) {
        return new AppendHead(index, term, commitIndex, query, flow);
    }
}
