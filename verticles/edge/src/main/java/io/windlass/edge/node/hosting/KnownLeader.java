package io.windlass.edge.node.hosting;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** This node's view of who leads a partition. Set on the partition's loop, read on any thread. */
public final class KnownLeader {
    private static final Leader NOBODY = new Leader(false, Optional.empty());
    private static final Leader HERE = new Leader(true, Optional.empty());

    private final int partition;
    private final Directory directory;
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();
    private volatile Leader leader = NOBODY;
    private volatile boolean isOutdated;
    private volatile Optional<String> last = Optional.empty();
    private volatile Optional<String> reported = Optional.empty();

    /**
     * The leader of a partition.
     *
     * @param isHere whether it is this node
     * @param node which other one it is, if one is known
     */
    public record Leader(boolean isHere, Optional<String> node) {
        /** Whether a leader is known. */
        public boolean isKnown() {
            return isHere || node.isPresent();
        }
    }

    /**
     * Starts with no known leader.
     *
     * @param partition the partition's number
     * @param directory the fallback while the local replica knows no leader
     */
    KnownLeader(int partition, Directory directory) {
        this.partition = partition;
        this.directory = directory;
    }

    /** Returns the current leader, as the replica here or another node has named it. */
    public Leader leader() {
        Leader known = leader;
        return known.isKnown() && !isOutdated ? known : new Leader(false, reported);
    }

    /**
     * Like {@link #leader}, or else the directory's hint. Any host may have written that, so it is only a node to ask
     * over the peer link. A hint that names the leader just lost is ignored: the directory may be slow to update.
     */
    public Leader toAsk() {
        Leader known = leader();
        return known.isKnown() ? known : new Leader(false, listed());
    }

    /** The directory's hint at the nodes with a replica, which are only nodes to ask as well. */
    public List<String> listedReplicas() {
        return directory.replicas(partition);
    }

    private Optional<String> listed() {
        return directory.leader(partition).filter(node -> !last.equals(Optional.of(node)));
    }

    /** Whether this node leads. */
    public boolean isHere() {
        return leader.isHere && !isOutdated;
    }

    /** Records that this node leads in {@code term}, and announces it. */
    void here(int term) {
        set(HERE);
        directory.announce(partition, term);
    }

    /** Records that this node does not lead; {@code node} is the leader, if known. */
    void elsewhere(Optional<String> node) {
        last = node.or(() -> last);
        set(node.isPresent() ? new Leader(false, node) : NOBODY);
    }

    /**
     * Records the other node that says it leads, for when no replica here knows better. Any thread.
     *
     * @param isNewer whether it leads in a later term than the replica here knows
     */
    public void reported(Optional<String> node, boolean isNewer) {
        isOutdated = isNewer && node.isPresent();
        if (!reported.equals(node)) {
            reported = node;
            last = node.or(() -> last);
            if (node.isPresent() && (isNewer || !leader.isKnown())) {
                wake();
            }
        }
    }

    /**
     * Runs {@code task} once when a new leader becomes known. The caller needs its own timeout,
     * because a change just before this call is missed.
     */
    public void await(Runnable task) {
        waiting.add(task);
    }

    /** Cancels a task registered with {@link #await}. */
    public void forget(Runnable task) {
        waiting.remove(task);
    }

    private void set(Leader next) {
        isOutdated = false;
        if (leader.equals(next)) {
            return;
        }
        leader = next;
        if (next.isKnown()) {
            wake();
        }
    }

    private void wake() {
        for (Runnable task : Set.copyOf(waiting)) {
            if (waiting.remove(task)) {
                task.run();
            }
        }
    }
}
