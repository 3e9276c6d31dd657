package io.windlass.kernel.raft.messages;

import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.TriggerLeaderElectionRequest;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.windlass.base.check.Invariant;
import io.windlass.base.wire.Sink;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.raft.messages.Envelope.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the library's messages. After the {@link Envelope}, little-endian:
 *
 * <pre>
 *   all        term u32, then
 *   APPEND     previous index u64 | previous term u32 | commit index u64 | query u64 | flow u64
 *              | frames as they stand in the log | stamp of the log before them u32, which 0.4.0 omits and ignores
 *              without frames, in their place: term u32 | stamp u32 at the commit index, if that is after the previous
 *   APPENDED   last index u64 | query u64 | flow u64
 *   REFUSED    next index wanted u64 | query u64 | flow u64
 *   VOTE       last term u32 | last index u64 | sticky u8
 *   PRE_VOTE, ELECT   last term u32 | last index u64
 *   VOTED, PRE_VOTED  granted u8
 * </pre>
 */
public final class MessageWriter {
    /** The message size at which no more frames are added; the rest follow in the next message. */
    public static final int FRAME_BYTES = 2 << 20;

    private final Tail tail;

    public MessageWriter(Tail tail) {
        this.tail = tail;
    }

    /** Encodes {@code message} as parts to be concatenated. */
    public List<byte[]> write(RaftMessage message, String receiver) throws IOException {
        if (message instanceof AppendEntriesRequest append) {
            return append(append, receiver);
        }
        return List.of(small(message, receiver).toBytes());
    }

    /** Encodes an append of raw {@code frames} from the log, which MicroRaft no longer holds. */
    public List<byte[]> old(Envelope envelope, int term, AppendHead head, byte[] frames, int stamp) {
        return List.of(head.write(envelope.open(64).u32(term)).toBytes(), frames, trailer(stamp));
    }

    private List<byte[]> append(AppendEntriesRequest append, String receiver) throws IOException {
        List<byte[]> parts = new ArrayList<>();
        parts.add(
                AppendHead.of(append).write(open(Kind.APPEND, append, receiver)).toBytes());
        int bytes = 0;
        for (LogEntry entry : append.getLogEntries()) {
            if (bytes >= FRAME_BYTES) {
                break;
            }
            FrameOperation frame = tail.frame(entry.getIndex()).orElseThrow();
            LogFrameHeader header = frame.header();
            byte[] payload = tail.payload(frame);
            parts.add(header.head(payload));
            parts.add(payload);
            parts.add(header.padding(payload));
            bytes += header.length();
        }
        long committed = append.getCommitIndex();
        if (bytes == 0 && append.getPreviousLogIndex() < committed) {
            tail.frame(committed)
                    .ifPresent(frame -> parts.add(new Sink(Long.BYTES)
                            .u32(frame.header().term())
                            .u32(tail.stamp(committed))
                            .toBytes()));
        }
        parts.add(trailer(tail.stamp(append.getPreviousLogIndex())));
        return parts;
    }

    private static byte[] trailer(int stamp) {
        return new Sink(Integer.BYTES).u32(stamp).toBytes();
    }

    private static Sink small(RaftMessage message, String receiver) {
        return switch (message) {
            case AppendEntriesSuccessResponse done ->
                open(Kind.APPENDED, message, receiver)
                        .u64(done.getLastLogIndex())
                        .u64(done.getQuerySequenceNumber())
                        .u64(done.getFlowControlSequenceNumber());
            case AppendEntriesFailureResponse refused ->
                open(Kind.REFUSED, message, receiver)
                        .u64(refused.getExpectedNextIndex())
                        .u64(refused.getQuerySequenceNumber())
                        .u64(refused.getFlowControlSequenceNumber());
            case VoteRequest vote ->
                last(Kind.VOTE, vote, vote.getLastLogTerm(), vote.getLastLogIndex(), receiver)
                        .u8(vote.isSticky() ? 1 : 0);
            case VoteResponse voted -> open(Kind.VOTED, voted, receiver).u8(voted.isGranted() ? 1 : 0);
            case PreVoteRequest vote ->
                last(Kind.PRE_VOTE, vote, vote.getLastLogTerm(), vote.getLastLogIndex(), receiver);
            case PreVoteResponse voted -> open(Kind.PRE_VOTED, voted, receiver).u8(voted.isGranted() ? 1 : 0);
            case TriggerLeaderElectionRequest elect ->
                last(Kind.ELECT, elect, elect.getLastLogTerm(), elect.getLastLogIndex(), receiver);
            default -> throw new Invariant("a message that is never sent: " + message.getClass());
        };
    }

    private static Sink last(Kind kind, RaftMessage message, int lastTerm, long lastIndex, String receiver) {
        return open(kind, message, receiver).u32(lastTerm).u64(lastIndex);
    }

    private static Sink open(Kind kind, RaftMessage message, String receiver) {
        String sender = message.getSender().getId().toString();
        return new Envelope(kind, sender, receiver).open(64).u32(message.getTerm());
    }
}
