package io.windlass.kernel.placement;

import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.raft.replica.ReplicaPlacement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The link between one replica, on its Raft loop, and the {@link PlacementAgent}. */
final class Seat implements ReplicaPlacement {
    /** A replica that has not reported for this long hangs, as in a sync that does not return. */
    private static final long SILENCE_NANOS = 3_000_000_000L;

    private final Clock clock;
    private final Runnable onLeader;
    private volatile long soundUntilNanos;
    private volatile boolean isDamaged;
    private volatile boolean isBusy;
    private volatile Optional<Wanted> wanted = Optional.empty();
    private volatile Optional<Lead> lead = Optional.empty();

    /**
     * @param onLeader called when the replica begins or ceases to lead, or its voters change
     */
    Seat(Clock clock, Runnable onLeader) {
        this.clock = clock;
        this.soundUntilNanos = clock.monotonicNanos();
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

    @Override
    public void serves(boolean isSound) {
        soundUntilNanos = clock.monotonicNanos() + (isSound ? SILENCE_NANOS : 0);
    }

    @Override
    public void damaged(boolean isSo) {
        isDamaged = isSo;
    }

    @Override
    public boolean isDamaged() {
        return isDamaged;
    }

    @Override
    public void busy(boolean isSo) {
        isBusy = isSo;
    }

    boolean isBusy() {
        return isBusy;
    }

    boolean isSound() {
        return !isDamaged && soundUntilNanos - clock.monotonicNanos() > 0;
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
