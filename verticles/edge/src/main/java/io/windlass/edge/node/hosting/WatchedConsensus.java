package io.windlass.edge.node.hosting;

import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.ports.DelegatingConsensus;
import io.windlass.kernel.ports.DelegatingListener;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.ports.StartPoint;
import java.util.Optional;
import java.util.function.Consumer;

/** Decorates a partition's consensus to track the leader and to notify waiting reads of commits. */
final class WatchedConsensus extends DelegatingConsensus {
    private final boolean isAlone;
    private final KnownLeader leadership;
    private final ReadGate gate;
    private final FrameRing ring;
    private final Runnable onRecovered;
    private final Runnable onCommit;
    private final Runnable onLeading;
    private final OpenQuestions questions = new OpenQuestions();
    private boolean isRecovered;

    /**
     * Wraps {@code consensus}.
     *
     * @param isAlone whether the group has no other member
     * @param onCommit called on the partition's loop after each commit
     */
    WatchedConsensus(
            Consensus consensus,
            boolean isAlone,
            KnownLeader leadership,
            ReadGate gate,
            FrameRing ring,
            Runnable onRecovered,
            Runnable onCommit,
            Runnable onLeading) {
        super(consensus);
        this.isAlone = isAlone;
        this.onCommit = onCommit;
        this.onLeading = onLeading;
        this.leadership = leadership;
        this.gate = gate;
        this.ring = ring;
        this.onRecovered = onRecovered;
    }

    /** Whether recovery has completed and the member has not stopped. */
    boolean isRecovered() {
        return isRecovered;
    }

    @Override
    public void start(StartPoint from, Listener partition) {
        super.start(from, new Watch(partition));
    }

    @Override
    public boolean isAlone() {
        return isAlone;
    }

    @Override
    public void confirm(Consumer<Boolean> onDone) {
        questions.ask(super::confirm, onDone);
    }

    @Override
    public void remove(String node, Consumer<Boolean> onDone) {
        questions.ask(answer -> super.remove(node, answer), onDone);
    }

    @Override
    public void repair(long segment, Consumer<Boolean> onDone) {
        questions.ask(answer -> super.repair(segment, answer), onDone);
    }

    /** Also called by a partition that cannot go on. */
    @Override
    public void stop() {
        super.stop();
        end();
    }

    private void end() {
        if (isRecovered) {
            ring.ended();
        }
        isRecovered = false;
        leadership.elsewhere(Optional.empty());
        questions.end();
    }

    private final class Watch extends DelegatingListener {
        Watch(Listener partition) {
            super(partition);
        }

        @Override
        public void committed(int term, Proposal events, FrameLocation place) {
            super.committed(term, events, place);
            if (isRecovered) {
                ring.committed(events);
            }
            gate.committed(events.firstSequence() + events.count() - 1);
            onCommit.run();
        }

        @Override
        public void recovered() {
            super.recovered();
            isRecovered = true;
            onRecovered.run();
            onCommit.run();
        }

        @Override
        public void leading(int term) {
            super.leading(term);
            leadership.here(term);
            onLeading.run();
        }

        /**
         * Updates the leader first, so that commands that the partition now refuses are rerouted.
         */
        @Override
        public void following(Optional<String> leader) {
            leadership.elsewhere(leader);
            super.following(leader);
        }

        @Override
        public void refused() {
            leadership.elsewhere(Optional.empty());
            super.refused();
        }

        @Override
        public void failed(Throwable cause) {
            end();
            super.failed(cause);
        }
    }
}
