package io.windlass.kernel.placement;

import io.windlass.kernel.raft.replica.ReplicaPlacement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The link between one replica, on its Raft loop, and the {@link PlacementAgent}. */
final class Seat implements ReplicaPlacement {
    private final Runnable onLeader;
    private volatile Optional<Wanted> wanted = Optional.empty();
    private volatile Optional<Lead> lead = Optional.empty();

    /**
     * @param onLeader called when the replica begins or ceases to lead, or its voters change
     */
    Seat(Runnable onLeader) {
        this.onLeader = onLeader;
    }

    @Override
    public Optional<Wanted> wanted() {
        return wanted;
    }

    @Override
    public void leads(Optional<Lead> now) {
        boolean isNews = !now.map(Lead::voters).equals(lead.map(Lead::voters));
        lead = now;
        if (isNews) {
            onLeader.run();
        }
    }

    Optional<Lead> lead() {
        return lead;
    }

    void follow(ClusterView view, int partition, long bytesPerSecond) {
        wanted = view.placement().of(partition).map(place -> {
            List<String> known = Stream.of(
                            place.nodes().stream(), view.replicas(partition).stream(), view.holders(partition))
                    .flatMap(some -> some)
                    .distinct()
                    .toList();
            return new Wanted(
                    place.isFounding() ? place.nodes() : view.keepers(partition, place),
                    known,
                    place.isFounding(),
                    bytesPerSecond);
        });
    }
}
