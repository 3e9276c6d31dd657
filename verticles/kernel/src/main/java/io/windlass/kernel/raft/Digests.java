package io.windlass.kernel.raft;

import io.windlass.base.wire.Source;
import io.windlass.kernel.ports.ReplicaLink;
import io.windlass.kernel.raft.messages.Envelope;
import io.windlass.kernel.raft.messages.Envelope.Kind;
import io.windlass.kernel.raft.replica.Member;
import io.windlass.kernel.snapshot.Snapshots;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Compares the state digests of all members at the same position, to detect divergence. A member
 * that disagrees with the majority stops.
 *
 * <p>DIGEST sequence u64, digest u64, format of the rows u32, to all others. During an upgrade
 * members may use different row formats; such digests are ignored.
 *
 * <p>Used on the Raft loop.
 */
final class Digests {
    /** A member that lags by more positions is not compared at the older ones. */
    private static final int POSITIONS_MAX = 1_000;

    private final String self;
    private final Supplier<List<String>> others;
    private final ReplicaLink link;
    private final TreeMap<Long, Map<String, Long>> heard = new TreeMap<>();

    Digests(String self, Supplier<List<String>> others, ReplicaLink link) {
        this.self = self;
        this.others = others;
        this.link = link;
    }

    /** Broadcasts this member's digest; true if a majority has a different one. */
    boolean isAlone(long sequence, long digest) {
        byte[] message = new Envelope(Kind.DIGEST, self, "")
                .open(20)
                .u64(sequence)
                .u64(digest)
                .u32(Snapshots.FORMAT)
                .toBytes();
        others.get().forEach(node -> link.send(node, List.of(message)));
        return add(Member.node(self), sequence, digest);
    }

    /** Records another member's digest; true if a majority disagrees with this member. */
    boolean isAlone(Envelope envelope, Source source) {
        long sequence = source.u64();
        long digest = source.u64();
        return source.u32() == Snapshots.FORMAT && add(Member.node(envelope.sender()), sequence, digest);
    }

    private boolean add(String node, long sequence, long digest) {
        Map<String, Long> digests = heard.computeIfAbsent(sequence, at -> new HashMap<>());
        digests.put(node, digest);
        if (heard.size() > POSITIONS_MAX) {
            heard.pollFirstEntry();
        }
        Long own = digests.get(Member.node(self));
        return own != null
                && digests.values().stream().anyMatch(other -> !other.equals(own) && isOfMost(digests, other));
    }

    private boolean isOfMost(Map<String, Long> digests, Long digest) {
        return digests.values().stream().filter(digest::equals).count()
                > Math.max(digests.size(), others.get().size() + 1) / 2;
    }
}
