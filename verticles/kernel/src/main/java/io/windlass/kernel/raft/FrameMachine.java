package io.windlass.kernel.raft;

import io.microraft.impl.statemachine.InternalCommitAware;
import io.microraft.statemachine.StateMachine;
import io.windlass.base.check.Invariant;
import io.windlass.kernel.log.FrameGate;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.kernel.raft.messages.FrameOperation;
import io.windlass.kernel.raft.messages.Tail;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * The library's state machine: lets valid frames through to the partition, in log order, each once.
 */
final class FrameMachine implements StateMachine, InternalCommitAware {
    private final Tail tail;
    private final FrameGate gate;
    private final Notices notices;
    private final Leadership leadership;
    private final Consumer<Throwable> onError;
    private final long deliveredIndex;
    private long appliedIndex;

    /**
     * @param gate positioned at the snapshot position the library starts from
     * @param deliveredIndex the partition has received all entries up to here
     */
    FrameMachine(
            Tail tail,
            FrameGate gate,
            long deliveredIndex,
            Notices notices,
            Leadership leadership,
            Consumer<Throwable> onError) {
        this.tail = tail;
        this.gate = gate;
        this.deliveredIndex = deliveredIndex;
        this.appliedIndex = deliveredIndex;
        this.notices = notices;
        this.leadership = leadership;
        this.onError = onError;
    }

    /** The newest index that was applied, by this machine or before it. */
    long appliedIndex() {
        return appliedIndex;
    }

    @Override
    public Object getNewTermOperation() {
        return leadership.begin();
    }

    /**
     * An operation that is not a frame asks whether this member still leads, see {@link
     * Confirmations}. The answer is the newest index that was applied.
     */
    @Override
    public Object runOperation(long index, Object operation) {
        if (operation instanceof FrameOperation frame) {
            try {
                apply(index, frame);
                appliedIndex = Math.max(appliedIndex, index);
            } catch (IOException | RuntimeException e) {
                onError.accept(e);
            }
        }
        return appliedIndex;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
        chunks.accept(gate.nextSequence() - 1);
    }

    /** The rows come from our own recovery, which has gone at least as far. */
    @Override
    public void installSnapshot(long index, List<Object> chunks) {
        Invariant.hold(index <= deliveredIndex, "a snapshot lies ahead of the delivered log");
    }

    /** The library applies changes of members by itself; they are entries like all others. */
    @Override
    public void onInternalCommit(long index) {
        appliedIndex = Math.max(appliedIndex, index);
    }

    private void apply(long index, FrameOperation operation) throws IOException {
        LogFrameHeader header = operation.header();
        boolean valid = gate.admits(header);
        if (index > deliveredIndex) {
            if (header.kind() == LogFrameHeader.Kind.NEW_TERM) {
                notices.add(listener -> listener.settled(header.term()));
            }
            if (valid) {
                deliver(operation, header);
            }
            tail.applied(operation);
        }
        leadership.committed(header.term(), operation);
    }

    private void deliver(FrameOperation operation, LogFrameHeader header) throws IOException {
        Proposal events =
                new Proposal(header.firstSequence(), header.timeNanos(), header.count(), tail.payload(operation));
        int work = leadership.decides() ? 0 : header.length();
        notices.add(listener -> listener.committed(header.term(), events, operation.place()), work);
    }
}
