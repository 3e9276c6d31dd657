package io.windlass.kernel.raft;

import io.microraft.RaftNode;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.windlass.base.wire.Source;
import io.windlass.kernel.log.FrameGate;
import io.windlass.kernel.log.LogFeed;
import io.windlass.kernel.ports.Consensus.Proposal;
import io.windlass.kernel.raft.messages.Envelope;
import io.windlass.kernel.raft.messages.FrameOperation;
import io.windlass.kernel.raft.messages.MessageReader;
import io.windlass.kernel.raft.messages.MessageWriter;
import io.windlass.kernel.raft.messages.Tail;
import io.windlass.kernel.raft.replica.Member;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import io.windlass.kernel.raft.transfer.CommittedEnd;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The MicroRaft node of a founded group, with its collaborators.
 *
 * <p>Used on the Raft loop.
 */
final class RaftMember {
    /** The lag, in entries, beyond which a member reports itself sick: a leader of 0.4.0 does not rate it. */
    private static final int LAG_MAX = 1_000;

    private final Library library;
    private final FrameStore store;
    private final Tail tail;
    private final LogFeed feed;
    private final Leadership leadership;
    private final Notices notices;
    private final Confirmations confirmations;
    private final Membership membership;
    private final Departure departure;
    private final HandOver handOver;
    private final Proposer proposer;
    private final Clocks clocks;
    private final Digests digests;
    private final LaterTerm laterTerm;
    private final Laggards laggards;
    private final EmptyAppends emptyAppends;
    private final Consumer<Throwable> onError;
    private final MessageReader reader;
    private FrameMachine machine;
    private MessageWriter writer;
    private Supply supply;
    private Majority majority;
    private HeldAppend held;
    private RaftNode node;
    private long leaderCommitIndex;

    RaftMember(
            Library library,
            FrameStore store,
            Tail tail,
            LogFeed feed,
            Leadership leadership,
            Notices notices,
            Consumer<Throwable> onError) {
        this.library = library;
        this.store = store;
        this.tail = tail;
        this.feed = feed;
        this.leadership = leadership;
        this.notices = notices;
        this.onError = onError;
        this.reader = new MessageReader(library.group());
        this.confirmations =
                new Confirmations(store.saved().member(), library.link(), library.tasks(), leadership, notices);
        this.departure = new Departure(library, store::saved, tail, onError);
        this.laggards = new Laggards(library.world().clock(), library.lostMillis());
        this.membership = new Membership(
                store.saved().member(),
                library,
                leadership,
                departure,
                laggards,
                this::appliedIndex,
                () -> handOver(Optional.empty()));
        this.clocks = library.clocks(store.saved().member(), this::checkHealth);
        this.proposer = new Proposer(() -> node, leadership, library.tasks(), onError);
        this.handOver = new HandOver(library.tasks(), leadership, clocks, library::isLost, proposer::resume);
        leadership.declineIf(() -> handOver.declines(node));
        this.digests = library.digests(store.saved().member());

        this.emptyAppends = new EmptyAppends(library.tasks());
        this.laterTerm = new LaterTerm(library.group());
    }

    /** Starts the node. The partition has received all entries up to {@code deliveredIndex}. */
    void start(long deliveredIndex) {
        ReplicaRecord record = store.saved();
        FrameGate gate = new FrameGate(record.older().sequence() + 1);
        machine = new FrameMachine(tail, gate, deliveredIndex, notices, leadership, onError);
        Appends appends = new Appends(tail, machine, store::saved);
        held = new HeldAppend(library.tasks(), notices, appends, append -> node.handle(append));
        writer = new MessageWriter(tail);
        supply = new Supply(record.member(), feed, tail, writer, library, this::appliedIndex, this::isVoter);
        majority = new Majority();
        MemberTransport transport =
                new MemberTransport(library.link(), writer, supply, appends, emptyAppends, clocks, onError);
        node = library.node(
                record, tail.entries(record.founders().index()), machine, store, transport, leadership::heard);
        RaftTasks.watch(node.start(), onError);
        membership.ask(node);
    }

    /** Starts the clock comparison. Call it only once. */
    void watch() {
        clocks.begin();
    }

    /** The newest index that was applied, 0 before the start. */
    long appliedIndex() {
        return machine == null ? 0 : machine.appliedIndex();
    }

    ReplicaRecord record() {
        return store.saved();
    }

    /** Whether the log has the committed entry with this index and term. */
    boolean has(long index, int term) {
        return appliedIndex() >= index
                || tail.frame(index)
                        .filter(frame -> frame.header().term() == term)
                        .isPresent();
    }

    /** The end of what other members may copy; empty if nothing has committed. */
    Optional<CommittedEnd> committedEnd() {
        return tail.frame(Math.min(appliedIndex(), tail.durableIndex())).map(frame -> CommittedEnd.of(frame, record()));
    }

    /** Appends a frame, unless a notice that the partition lost leadership is on its way. */
    void propose(int term, Proposal events, boolean hasQueued) {
        emptyAppends.proposed(hasQueued);
        if (leadership.takesProposals()) {
            proposer.append(FrameOperation.events(term, events));
        }
    }

    /** Confirms a read. A member without a vote always refuses, since it may be missing entries. */
    void confirm(Consumer<Boolean> onDone) {
        if (membership.hasVote(node)) {
            confirmations.ask(node, onDone);
        } else {
            notices.add(listener -> onDone.accept(false));
        }
    }

    /** Takes a node out of the group, if this member decides. */
    void remove(String name, Consumer<Boolean> onDone) {
        Consumer<Boolean> tell = isOut -> notices.add(listener -> onDone.accept(isOut));
        if (leadership.decides()) {
            membership.remove(node, name, tell);
        } else {
            tell.accept(false);
        }
    }

    /** Compares this member's state digest with those of the others. */
    void compare(long sequence, long digest) {
        stopIf(digests.isAlone(sequence, digest));
    }

    /** A named node gets the lead only if its disk is no worse. */
    void handOver(Optional<String> to) {
        handOver.begin(node, other -> to.isEmpty() || (to.get().equals(other) && clocks.strainAbove(other) <= 0));
    }

    private void checkHealth() {
        laggards.expect(appliedIndex());
        library.disk().damaged(library.settings().placement().isDamaged());
        if (clocks.isWrong(library.settings().node())) {
            handOver(Optional.empty());
        } else if (clocks.isStrained()) {
            handOver.begin(node, other -> clocks.strainAbove(other) < 0);
        }
        library.settings()
                .placement()
                .serves(!clocks.isStrained()
                        && membership.hasVote(node)
                        && leaderCommitIndex - appliedIndex() <= LAG_MAX);
    }

    /** See {@link FrameStore#checkpoint}. */
    void checkpoint() throws IOException {
        store.checkpoint();
    }

    /** Releases waiting readers and frames. Called after each batch of tasks. */
    void look() {
        confirmations.applied(machine.appliedIndex());
        membership.look(node);
        clocks.look();
        tail.releaseUntil(lackedIndex());
    }

    /** See {@link io.windlass.kernel.ports.Consensus#lackedIndex}. */
    long lackedIndex() {
        return leadership.leads() ? laggards.lowest() : Long.MAX_VALUE;
    }

    /** Takes a Raft snapshot at the current position. */
    void mark() {
        RaftTasks.watch(node.takeSnapshot(), problem -> {});
        try {
            // An open segment would keep its space after it is deleted.
            feed.close();
        } catch (IOException e) {
            onError.accept(e);
        }
    }

    /** Handles a message from another member. */
    void received(Envelope envelope, byte[] bytes, Source source) throws IOException {
        switch (envelope.kind()) {
            case CONFIRM -> confirmations.serve(node, envelope, source);
            case CONFIRMED -> confirmations.answered(node, source);
            case JOIN -> membership.step(node, envelope.sender(), source);
            case REMOVED -> departure.announced(source);
            case ACKNOWLEDGED -> departure.requireAcknowledged(source);
            case TIME -> clocks.heard(envelope, source);
            case DIGEST -> stopIf(digests.isAlone(envelope, source));

            case APPEND -> {
                var append = (AppendEntriesRequest) reader.read(envelope, bytes, source);
                new AppendSeam(tail, feed, record(), appliedIndex())
                        .check(append, MessageReader.stamp(bytes, source), MessageReader.committed(source));
                handle(append);
            }
            default -> handle(reader.read(envelope, bytes, source));
        }
    }

    /** Handles a message for another member on this node. */
    void overheard(Envelope envelope, byte[] bytes, Source source) throws IOException {
        if (envelope.kind() == Envelope.Kind.APPEND
                && membership.hasVote(node)
                && leadership.leader().isEmpty()) {
            departure.requireNotReplaced((AppendEntriesRequest) reader.read(envelope, bytes, source));
        }
    }

    private void stopIf(boolean alone) {
        if (alone) {
            onError.accept(new DivergedException());
        }
    }

    private boolean isVoter(String member) {
        return node.getEffectiveMembers().getVotingMembers().contains(new Member(member));
    }

    private void handle(RaftMessage message) throws IOException {
        if (message instanceof AppendEntriesRequest append) {
            leaderCommitIndex = append.getCommitIndex();
            if (!departure.isRemovedBy(append)) {
                held.take(append);
            }
        } else if (message instanceof AppendEntriesFailureResponse refusal && refusal.getTerm() <= leadership.term()) {
            refused(refusal);
        } else if (message instanceof AppendEntriesSuccessResponse response) {
            succeeded(response);
        } else if (handOver.admits(message)) {
            node.handle(laterTerm.in(leadership.term(), message));
        }
    }

    /** Ignores responses from earlier terms, whose entries may have been replaced. */
    private void succeeded(AppendEntriesSuccessResponse response) {
        if (response.getTerm() >= leadership.term()) {
            laggards.heard(response.getSender(), response.getLastLogIndex());
            supply.inflights().answered(response, response.getFlowControlSequenceNumber());
            matched(response);
        }
    }

    private void matched(AppendEntriesSuccessResponse response) {
        // Only a member with another history has more than its leader.
        if (!tail.reaches(response.getLastLogIndex())) {
            return;
        }
        supply.matched(response);
        majority.count(response, node.getEffectiveMembers().getVotingMembers()).forEach(node::handle);
    }

    private void refused(AppendEntriesFailureResponse refusal) throws IOException {
        if (!leadership.leads() || refusal.getTerm() < leadership.term()) {
            return;
        }
        laggards.heard(refusal.getSender(), refusal.getExpectedNextIndex() - 1);
        supply.inflights().answered(refusal, refusal.getFlowControlSequenceNumber());
        supply.remind(refusal);
        if (refusal.getExpectedNextIndex() > 1) {
            matched(supply.translated(refusal));
        } else {
            supply.sendFirst(refusal);
        }
    }
}
