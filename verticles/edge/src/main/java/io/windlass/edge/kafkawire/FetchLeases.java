package io.windlass.edge.kafkawire;

import io.windlass.kernel.ports.MappingLease;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The leases of one connection's fetches, from the request until the socket has the answer. On its event loop. */
final class FetchLeases {
    /** With the pieces between them they fit into one writev. Netty would copy an answer that has more. */
    private static final int SLICES_MAX = 500;

    /** The seconds for which unread answers may keep a deleted segment on the disk: Kafka's request timeout. */
    private static final int PINNED_LOOKS = 30;

    private final boolean isEncrypted;
    private final List<MappingLease> unsent = new ArrayList<>();
    private Optional<MappingLease> running = Optional.empty();
    private int pinnedLooks;

    /** TLS gets no slices, because it would read them in Java. */
    FetchLeases(boolean isEncrypted) {
        this.isEncrypted = isEncrypted;
    }

    /** The lease for a fetch, whose answer is the next one of the connection. */
    MappingLease begin() {
        running = Optional.of(new MappingLease(isEncrypted ? 0 : SLICES_MAX));
        return running.get();
    }

    /** Notes an answer to any request; returns the action for when it is written or dropped. */
    Runnable answered() {
        if (running.isEmpty()) {
            return () -> {};
        }
        MappingLease lease = running.get();
        running = Optional.empty();
        unsent.add(lease);
        return () -> {
            unsent.remove(lease);
            pinnedLooks = 0;
            lease.close();
        };
    }

    /** Whether the connection has to close to free disk space. Called once a second. */
    boolean isOverdue() {
        pinnedLooks = unsent.stream().anyMatch(MappingLease::holdsClosedFile) ? pinnedLooks + 1 : 0;
        return pinnedLooks >= PINNED_LOOKS;
    }
}
