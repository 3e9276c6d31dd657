package io.windlass.edge.client;

import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.windlass.edge.binary.Moved;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends each single transfer to the leader of its source account. A leader's link is opened at its
 * first transfer; without that link, the dialer's node forwards.
 */
final class LeaderLinks {
    private static final int SLOT_SHIFT = 52;

    /** The time for which a leader is left alone after its link has failed. */
    private static final long PAUSE_MILLIS = 5_000;

    private final Vertx vertx;
    private final Waiting waiting;
    private final Dialer dialer;
    private final Runnable onReady;
    private final Singles forwarded;
    private final Map<SocketAddress, Leader> leaders = new HashMap<>();

    /** {@code onReady} is called when there is something to send. */
    LeaderLinks(Vertx vertx, Waiting waiting, Dialer dialer, Runnable onReady) {
        this.vertx = vertx;
        this.waiting = waiting;
        this.dialer = dialer;
        this.onReady = onReady;
        this.forwarded = new Singles(vertx, waiting, onReady, this::add);
    }

    void add(Single single) {
        dialer.otherLeader((int) (single.source() >>> SLOT_SHIFT))
                .map(this::leader)
                .filter(leader -> leader.link.isPresent())
                .map(leader -> leader.singles)
                .orElse(forwarded)
                .add(single);
    }

    /** Sends what is queued; {@code own} is the dialer's link, if it takes transfers now. */
    void flush(Optional<Link> own) {
        own.ifPresent(forwarded::flush);
        if (!leaders.isEmpty()) {
            List.copyOf(leaders.values()).forEach(one -> one.link.ifPresent(one.singles::flush));
        }
    }

    private Leader leader(SocketAddress node) {
        Leader known = leaders.get(node);
        if (known != null) {
            return known;
        }
        Leader leader = new Leader(node);
        leaders.put(node, leader);
        dialer.open(node, leader)
                .onSuccess(link -> leader.link = Optional.of(link.watched(vertx)))
                .onFailure(why -> leader.giveUp());
        return leader;
    }

    private final class Leader implements Link.Owner {
        private final SocketAddress node;
        private final Singles singles = new Singles(vertx, waiting, onReady, LeaderLinks.this::add);
        private Optional<Link> link = Optional.empty();

        Leader(SocketAddress node) {
            this.node = node;
        }

        void giveUp() {
            link = Optional.empty();
            singles.drainTo(forwarded);
            vertx.setTimer(PAUSE_MILLIS, timer -> leaders.remove(node, this));
        }

        @Override
        public void onRoom() {
            onReady.run();
        }

        @Override
        public void onAway(Link away) {
            giveUp();
            away.retire();
        }

        @Override
        public void onMoved(Link from, Moved moved) {
            dialer.onMoved(from, moved);
        }

        @Override
        public void onClosed(Link closed, String why) {
            giveUp();
        }
    }
}
