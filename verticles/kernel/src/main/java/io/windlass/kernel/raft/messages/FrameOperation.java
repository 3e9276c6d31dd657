package io.windlass.kernel.raft.messages;

import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.log.DefaultLogEntryOrBuilder;
import io.microraft.model.log.LogEntry;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.log.LogFrameHeader.Kind;
import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.kernel.ports.FrameLocation;
import java.util.Optional;

/**
 * The operation of a Raft entry: a frame, by reference once it is on disk.
 *
 * <p>The library keeps entries until its next snapshot, so the bytes are released once the followers have them.
 */
public final class FrameOperation {
    private final Kind kind;
    private final int decidedTerm;
    private Optional<Proposal> proposal;
    private Optional<LogFrameHeader> header = Optional.empty();
    private Optional<FrameLocation> place = Optional.empty();

    private FrameOperation(Kind kind, int decidedTerm, Optional<Proposal> proposal) {
        this.kind = kind;
        this.decidedTerm = decidedTerm;
        this.proposal = proposal;
    }

    public static FrameOperation events(int decidedTerm, Proposal proposal) {
        return new FrameOperation(Kind.EVENTS, decidedTerm, Optional.of(proposal));
    }

    /** The first entry of a term; its term is known when it is appended. */
    public static FrameOperation newTerm() {
        return plain(Kind.NEW_TERM, new byte[0]);
    }

    /** A frame without events. */
    static FrameOperation plain(Kind kind, byte[] payload) {
        return new FrameOperation(kind, 0, Optional.of(new Proposal(0, 0, 0, payload)));
    }

    /** An entry found on disk. */
    public static FrameOperation restored(LogFrameHeader header, FrameLocation place) {
        FrameOperation operation = new FrameOperation(header.kind(), header.decidedTerm(), Optional.empty());
        operation.stored(header, place);
        return operation;
    }

    /** A complete frame with its header, as received from another member. */
    public static FrameOperation whole(LogFrameHeader header, byte[] payload) {
        Proposal content = new Proposal(header.firstSequence(), header.timeNanos(), header.count(), payload);
        FrameOperation operation = new FrameOperation(header.kind(), header.decidedTerm(), Optional.of(content));
        operation.header = Optional.of(header);
        return operation;
    }

    /** The frame of an entry, whose operation may be one of the library's own. */
    public static FrameOperation of(LogEntry entry) {
        return entry.getOperation() instanceof FrameOperation frame
                ? frame
                : MembersChange.frame((UpdateRaftGroupMembersOp) entry.getOperation());
    }

    /** The Raft entry of this frame, which must have a header. */
    LogEntry entry() {
        return entry(0);
    }

    /**
     * Like {@link #entry()}, but membership changes up to index {@code founded} have no effect,
     * since they predate the group's refounding.
     */
    LogEntry entry(long founded) {
        boolean isChange = kind == Kind.MEMBERS && header().index() > founded;
        return new DefaultLogEntryOrBuilder()
                .setIndex(header().index())
                .setTerm(header().term())
                .setOperation(isChange ? MembersChange.read(payload()) : this)
                .build();
    }

    /**
     * The header for storing this operation at {@code index} and {@code term}. A header from
     * another member is kept except for its commit index, which may be ahead of what is durable
     * here and would make a torn tail look like damage to committed frames.
     */
    public LogFrameHeader headerFor(long index, int term, long commitIndex) {
        if (header.isPresent()) {
            return header.get().knowing(commitIndex);
        }
        Proposal events = proposal.orElseThrow();
        return new LogFrameHeader(
                LogFrameHeader.lengthFor(events.bytes().length),
                kind,
                kind == Kind.EVENTS ? decidedTerm : term,
                term,
                events.count(),
                index,
                events.firstSequence(),
                events.timeNanos(),
                commitIndex);
    }

    /** The bytes of an operation that has not been released. */
    public byte[] payload() {
        return proposal.orElseThrow().bytes();
    }

    /** Records the frame's header and location on disk. */
    public void stored(LogFrameHeader storedHeader, FrameLocation storedPlace) {
        header = Optional.of(storedHeader);
        place = Optional.of(storedPlace);
    }

    public LogFrameHeader header() {
        return header.orElseThrow();
    }

    public FrameLocation place() {
        return place.orElseThrow();
    }

    Optional<Proposal> proposal() {
        return proposal;
    }

    /** Releases the payload, which is on disk. */
    void release() {
        proposal = Optional.empty();
    }
}
