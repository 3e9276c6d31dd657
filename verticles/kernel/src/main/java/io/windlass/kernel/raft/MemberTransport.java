package io.windlass.kernel.raft;

import io.microraft.RaftEndpoint;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.transport.Transport;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.messages.MessageWriter;
import io.windlass.kernel.raft.replica.Member;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Sends the library's messages over the link. Refusals and snapshots are rewritten first, see
 * {@link Appends} and {@link Supply}.
 *
 * <p>Used on the Raft loop.
 */
final class MemberTransport implements Transport {
    private final ReplicaLink link;
    private final MessageWriter writer;
    private final Supply supply;
    private final Appends appends;
    private final EmptyAppends emptyAppends;
    private final Clocks clocks;
    private final Consumer<Throwable> onError;

    /**
     * @param clocks suppresses this member's candidacy while its clock is wrong
     * @param onError called when an entry cannot be read back
     */
    MemberTransport(
            ReplicaLink link,
            MessageWriter writer,
            Supply supply,
            Appends appends,
            EmptyAppends emptyAppends,
            Clocks clocks,
            Consumer<Throwable> onError) {
        this.link = link;
        this.writer = writer;
        this.supply = supply;
        this.appends = appends;
        this.emptyAppends = emptyAppends;
        this.clocks = clocks;
        this.onError = onError;
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        if (isCandidacy(message) && clocks.leavesItToOthers()) {
            return;
        }
        String receiver = target.getId().toString();
        if (message instanceof PreVoteResponse) {
            // A candidate that has just started must know this clock before it wins.
            clocks.tell(Member.node(receiver));
        }
        emptyAppends.pass(receiver, message, () -> write(receiver, message));
    }

    private void write(String receiver, RaftMessage message) {
        try {
            if (message instanceof InstallSnapshotRequest snapshot) {
                supply.sendInsteadOf(snapshot, receiver);
                supply.inflights().sent(receiver, snapshot.getTerm(), snapshot.getFlowControlSequenceNumber());
                return;
            }
            RaftMessage told = message instanceof AppendEntriesFailureResponse refusal
                    ? appends.refusal(refusal)
                    : paced(receiver, message);
            link.send(Member.node(receiver), writer.write(told, receiver));
            if (message instanceof AppendEntriesRequest append) {
                supply.inflights().sent(receiver, append.getTerm(), append.getFlowControlSequenceNumber());
            }
        } catch (IOException e) {
            onError.accept(e);
        }
    }

    /** An append whose entries are still in flight becomes a heartbeat. */
    private RaftMessage paced(String receiver, RaftMessage message) {
        if (message instanceof AppendEntriesRequest append
                && !append.getLogEntries().isEmpty()
                && !supply.inflights().trySend(receiver, append.getTerm(), append.getPreviousLogIndex())) {
            return Appends.emptied(append);
        }
        return message;
    }

    private static boolean isCandidacy(RaftMessage message) {
        return message instanceof PreVoteRequest || message instanceof VoteRequest;
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return link.isReachable(Member.node(endpoint.getId().toString()));
    }
}
