package io.windlass.server.simulation.harness;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.job.Wakeups;
import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.node.Headroom;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.DelegatingConsensus;
import io.windlass.kernel.ports.DelegatingListener;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.Loop;
import io.windlass.kernel.ports.StartPoint;
import io.windlass.kernel.raft.ReplicaRemovedException;
import io.windlass.server.simulation.wallet.Ledger;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One partition from boot to crash. It sits between the partition and its consensus, and reports
 * every proposal and commit to the ledger.
 */
public final class Life extends DelegatingConsensus implements PartitionObserver, Alignment.Post {

    private final Witness witness;
    private final Ledger ledger;
    private final Loop loop;
    private Runnable onReady = () -> {};
    private final Runnable onFailure;
    private Runnable onRemoved = () -> {};
    private final long birth;
    private Optional<Partition> partition = Optional.empty();
    private Optional<SharedTable> shared = Optional.empty();
    private boolean hasLogRoom = true;
    private long committed;
    private long oldest = 1;
    private boolean ready;
    private boolean failed;
    private Optional<Tap> tap = Optional.empty();
    private boolean cutOff;
    private boolean deposed;
    private int proposals;
    private int term;
    private int depositions;
    private boolean leads;
    private Optional<Wakeups> wakeups = Optional.empty();
    private Optional<String> leader = Optional.empty();
    private Consumer<Partition> onCommit = here -> {};

    Life(Witness witness, Consensus consensus, Loop loop, Runnable onFailure, long birth) {
        super(consensus);
        this.witness = witness;
        this.ledger = witness.ledger();
        this.birth = birth;
        this.loop = loop;
        this.onFailure = onFailure;
    }

    void begin(Partition started, Runnable whenReady) {
        partition = Optional.of(started);
        onReady = whenReady;
        started.start();
    }

    /** Runs an action after each commit while the partition leads, and returns the leader's timer. */
    Wakeups whenCommitted(Clock clock, Consumer<Partition> action) {
        onCommit = action;
        wakeups = Optional.of(new Wakeups(loop, clock));
        return wakeups.get();
    }

    /** Sets what happens when its group has let the replica go. */
    void whenRemoved(Runnable action) {
        onRemoved = action;
    }

    private void look() {
        if (leads && !failed) {
            wakeups.ifPresent(Wakeups::committed);
            onCommit.accept(partition());
            partition().tick();
        }
    }

    /** Starts the rounds of {@link Guests}. */
    void stirred(Guests guests) {
        guests.begin(this, loop);
    }

    @Override
    public boolean post(Consumer<Partition> task) {
        loop.execute(() -> {
            task.accept(partition());
            partition().tick();
        });
        return true;
    }

    public Partition partition() {
        return partition.orElseThrow();
    }

    /** The model of its partition. */
    public Ledger ledger() {
        return ledger;
    }

    /** The leader's timer. */
    public Wakeups wakeups() {
        return wakeups.orElseThrow();
    }

    /** Stops the partition, as a split does. */
    public void stop(Runnable done) {
        post(running -> running.stop(() -> {
            failed = true;
            done.run();
        }));
    }

    SharedTable shared() {
        return shared.orElseThrow();
    }

    /** Whether it knows the currencies, and can therefore parse calls. */
    public boolean canRead() {
        return shared.filter(table -> table.number() > 0).isPresent() && !failed;
    }

    /** Whether it considers itself the leader. */
    public boolean leads() {
        return leads && !failed;
    }

    /** The leader, as far as this node knows. */
    public Optional<String> leader() {
        return leader;
    }

    /** The newest sequence that has committed here. */
    public long committed() {
        return committed;
    }

    boolean isReady() {
        return ready && !failed;
    }

    public boolean hasFailed() {
        return failed;
    }

    @Override
    public void start(StartPoint from, Listener listener) {
        committed = from.sequence();
        note("starts behind " + committed);
        witness.shelf().started(committed);
        if (committed > 0) {
            ledger.digest(committed, partition().digest());
        }
        Tap heard = new Tap(listener);
        tap = Optional.of(heard);
        super.start(from, heard);
    }

    /**
     * Combines the terms of the consensus with simulated terms that the consensus does not know.
     */
    @Override
    public void propose(int inTerm, Proposal events) {
        if (cutOff) {
            note("proposed in vain");
            return;
        }
        proposals++;
        ledger.proposed(events);
        super.propose(inTerm - depositions, events);
    }

    /** A leader that is cut off gets no confirmation of its leadership. */
    @Override
    public void confirm(Consumer<Boolean> onDone) {
        if (cutOff) {
            loop.execute(() -> onDone.accept(false));
        } else {
            super.confirm(onDone);
        }
    }

    /**
     * Simulates a leader that is cut off: its new proposals are lost, it later learns of a newer
     * term, its earlier proposals still commit, and it is elected again.
     */
    void depose(long nanos) {
        if (isReady() && !cutOff) {
            cutOff = true;
            loop.schedule(this::deposed, nanos);
        }
    }

    private void deposed() {
        if (!failed) {
            note("deposed");
            deposed = true;
            tap.orElseThrow().following(Optional.empty());
            leadAgain();
        }
    }

    private void leadAgain() {
        if (deposed && proposals == 0 && !failed) {
            deposed = false;
            cutOff = false;
            depositions++;
            tap.orElseThrow().settled(term);
            tap.orElseThrow().leading(term);
        }
    }

    @Override
    public void snapshotMade(long sequence, long bytes, long nanos) {
        note("made the snapshot at " + sequence);
        witness.shelf().made(sequence);
    }

    @Override
    public void snapshotFailed(long sequence, Exception why) {
        note("no snapshot at " + sequence + ": " + why);
        witness.shelf().failed(sequence, why);
    }

    @Override
    public void logEnded(long sequence, long bytes) {
        note("the log begins with " + sequence);
        oldest = sequence;
    }

    @Override
    public void logNotEnded(Exception why) {
        note("the log does not end: " + why);
        witness.excuses().notWritten(why);
    }

    /** The oldest event that its log has. */
    public long oldest() {
        return oldest;
    }

    @Override
    public void sealed(int rows, long sequence, long nanos) {
        note("sealed " + rows + " rows up to " + sequence);
    }

    @Override
    public void sealingFailed(Exception why) {
        note("sealed no rows: " + why);
        witness.excuses().notWritten(why);
    }

    @Override
    public void headroom(Headroom now) {
        if (now.hasLogRoom() != hasLogRoom) {
            hasLogRoom = now.hasLogRoom();
            note(hasLogRoom ? "there is space" : "there is no space");
        }
    }

    @Override
    public void recovering(long index, long commitIndex) {
        note("recovering " + index + " of " + commitIndex);
    }

    @Override
    public void recovered(long frames, long events) {
        note("recovered " + frames + " frames, " + events + " events");
    }

    @Override
    public void ready() {
        note("ready");
        ready = true;
        onReady.run();
    }

    /** Simulated clients call only the wallet. */
    @Override
    public void published(SharedTable table) {
        if (table.getClass().getName().startsWith(WalletFeature.class.getPackageName())) {
            shared = Optional.of(table);
        }
    }

    @Override
    public void committed(int events, long nanos) {}

    /** The operator stops the node to mend the file. */
    @Override
    public void damaged(IOException cause) {
        partition().giveUp(cause);
    }

    /** No request may throw here. */
    @Override
    public void requestFailed(Throwable cause) {
        throw cause instanceof Violation violation
                ? violation
                : new Violation("a request met an exception: " + cause, cause);
    }

    @Override
    public void failed(Throwable cause) {
        if (cause instanceof Violation violation) {
            throw violation;
        }
        note("failed: " + cause);
        if (cause instanceof ReplicaRemovedException) {
            failed = true;
            onRemoved.run();
            return;
        }
        witness.excuses().stopped(cause, birth);
        failed = true;
        onFailure.run();
    }

    private void note(String what) {
        witness.trace().add(ledger.partition() + ": " + what);
    }

    /** Reports each notification to the ledger before the partition gets it. */
    private final class Tap extends DelegatingListener {
        Tap(Listener listener) {
            super(listener);
        }

        @Override
        public void committed(int inTerm, Proposal events, FrameLocation place) {
            ledger.committed(inTerm, events, committed);
            committed += events.count();
            note("committed up to " + committed + " at " + place);
            super.committed(inTerm + depositions, events, place);
            if (!failed) {
                ledger.digest(committed, partition().digest());
            }
            proposals = Math.max(0, proposals - 1);
            leadAgain();
            look();
        }

        @Override
        public void leading(int inTerm) {
            ledger.led(inTerm, witness.node(), committed);
            leads = true;
            term = inTerm;
            note("leading in term " + (term + depositions));
            super.leading(term + depositions);
            wakeups.ifPresent(timer -> timer.lead(partition()));
        }

        @Override
        public void following(Optional<String> known) {
            leads = false;
            leader = known;
            super.following(known);
        }
    }
}
