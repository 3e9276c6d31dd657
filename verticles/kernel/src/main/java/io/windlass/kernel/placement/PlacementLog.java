package io.windlass.kernel.placement;

import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.PartitionPorts;
import io.windlass.kernel.ports.StartPoint;
import io.windlass.kernel.raft.RaftConsensus;
import io.windlass.kernel.raft.replica.RaftSettings;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One replica of the Raft group that decides placements. Each frame is a whole placement, whose
 * version is its sequence; the leader takes only the next version, so concurrent edits cannot
 * overwrite each other. The log is small and is read from its start.
 *
 * <p>Used on the agent's loop.
 */
final class PlacementLog implements Consensus.Listener {
    private final Consensus consensus;
    private final Clock clock;
    private final Consumer<Placement> onCommit;
    private final Consumer<Throwable> onFailure;
    private long version;
    private int leadingTerm;
    private boolean isProposing;
    private boolean hasRoom = true;

    PlacementLog(
            PartitionPorts world, RaftSettings settings, Consumer<Placement> onCommit, Consumer<Throwable> onFailure) {
        this.consensus = new RaftConsensus(world, settings);
        this.clock = world.clock();
        this.onCommit = onCommit;
        this.onFailure = onFailure;
    }

    void start() {
        consensus.start(StartPoint.BEGINNING, this);
    }

    /** Whether this replica may propose the successor of {@code placement}. */
    boolean continues(Placement placement) {
        return leadingTerm > 0 && !isProposing && hasRoom && placement.version() == version;
    }

    /** Proposes the successor of a placement that this replica {@link #continues}. */
    void propose(Placement next) {
        isProposing = true;
        consensus.propose(leadingTerm, new Consensus.Proposal(next.version(), clock.epochNanos(), 1, next.encode()));
    }

    void handOver() {
        consensus.handOver(Optional.empty());
    }

    void stop() {
        consensus.stop();
    }

    @Override
    public void committed(int term, Consensus.Proposal events, FrameLocation place) {
        version = events.firstSequence();
        isProposing = false;
        onCommit.accept(Placement.decode(new Source(events.bytes())));
    }

    @Override
    public void leading(int term) {
        leadingTerm = term;
        isProposing = false;
    }

    @Override
    public void following(Optional<String> leader) {
        leadingTerm = 0;
    }

    @Override
    public void room(boolean enough) {
        hasRoom = enough;
    }

    @Override
    public void failed(Throwable cause) {
        leadingTerm = 0;
        onFailure.accept(cause);
    }

    @Override
    public void settled(int term) {}

    @Override
    public void recovering(long index, long commitIndex) {}

    @Override
    public void recovered() {}
}
