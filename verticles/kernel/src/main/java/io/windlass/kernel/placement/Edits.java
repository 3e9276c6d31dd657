package io.windlass.kernel.placement;

import io.windlass.kernel.ports.Clock;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The edits of the placement that wait on this node, served in order. An edit is proposed until the
 * current placement is one that it does not change.
 *
 * <p>Used on the agent's loop.
 */
final class Edits {
    private static final long PATIENCE_NANOS = 10_000_000_000L;
    private static final long REPEAT_NANOS = 300_000_000L;
    private static final int WAITING_MAX = 100;

    private final Gossip gossip;
    private final Clock clock;
    private final ArrayDeque<Edit> waiting = new ArrayDeque<>();
    private Placement proposal = Placement.NONE;
    private long proposedNanos;

    private record Edit(Function<ClusterView, Placement> change, long sinceNanos, Consumer<Boolean> onDone) {}

    Edits(Gossip gossip, Clock clock) {
        this.gossip = gossip;
        this.clock = clock;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void add(Function<ClusterView, Placement> change, Consumer<Boolean> onDone) {
        if (waiting.size() < WAITING_MAX) {
            waiting.add(new Edit(change, clock.monotonicNanos(), onDone));
        } else {
            onDone.accept(false);
        }
    }

    void look(ClusterView view) {
        while (!waiting.isEmpty()) {
            boolean isLate = clock.monotonicNanos() - waiting.element().sinceNanos() > PATIENCE_NANOS;
            if (!isLate && !(view.isCurrent() && isDone(view))) {
                return;
            }
            proposal = Placement.NONE;
            waiting.remove().onDone().accept(!isLate);
        }
    }

    private boolean isDone(ClusterView view) {
        long now = clock.monotonicNanos();
        if (proposal.version() <= view.placement().version()) {
            Placement edited = waiting.element().change().apply(view);
            if (edited.equals(view.placement())) {
                return true;
            }
            proposal = edited.next();
        } else if (now - proposedNanos < REPEAT_NANOS) {
            return false;
        }
        proposedNanos = now;
        gossip.propose(view.leader(Placement.OWN_GROUP).orElseThrow(), proposal);
        return false;
    }
}
