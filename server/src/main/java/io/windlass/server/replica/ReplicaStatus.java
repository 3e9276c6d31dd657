package io.windlass.server.replica;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.snapshot.Snapshots;
import java.util.Locale;
import java.util.Optional;

/**
 * The status of one replica of a partition.
 *
 * @param partition its number
 * @param role what it does
 * @param leader the leading node, as far as is known here
 * @param term the newest known term
 * @param sequence the newest event that has committed here
 * @param digest the digest of all rows at that sequence
 * @param failure why it stopped last, until it has recovered from that
 */
public record ReplicaStatus(
        int partition,
        Role role,
        Optional<String> leader,
        int term,
        long sequence,
        long digest,
        Optional<String> failure)
        implements Document {
    /** The role of a replica. */
    enum Role {
        /** Replaying its log. */
        RECOVERING,
        /** Following a leader, or waiting for an election. */
        FOLLOWING,
        /** Leading the partition. */
        LEADING,
        /** Its rows differ from those of most others: it neither decides nor answers. */
        QUARANTINED,
        /** It failed, and will be started again from its log. */
        STOPPED
    }

    private static final Optional<String> NOBODY = Optional.empty();

    /** Before recovery. */
    public static ReplicaStatus atStart(int partition) {
        return new ReplicaStatus(partition, Role.RECOVERING, NOBODY, 0, 0, 0, Optional.empty());
    }

    public ReplicaStatus reached(int newestTerm, long newest, long digestThere) {
        int highest = Math.max(term, newestTerm);
        return new ReplicaStatus(partition, role, leader, highest, newest, digestThere, failure);
    }

    public ReplicaStatus leading(String node) {
        return with(Role.LEADING, Optional.of(node), Optional.empty());
    }

    public ReplicaStatus following(Optional<String> node) {
        return with(Role.FOLLOWING, node, Optional.empty());
    }

    ReplicaStatus quarantined() {
        return with(Role.QUARANTINED, NOBODY, Optional.empty());
    }

    /** Returns the status after a failure with the readable {@code reason}. */
    ReplicaStatus stopped(String reason) {
        return with(Role.STOPPED, NOBODY, Optional.of(reason));
    }

    /** Returns the status during recovery, keeping any earlier failure. */
    ReplicaStatus recovering() {
        return with(Role.RECOVERING, NOBODY, failure);
    }

    private ReplicaStatus with(Role newRole, Optional<String> newLeader, Optional<String> newFailure) {
        return new ReplicaStatus(partition, newRole, newLeader, term, sequence, digest, newFailure);
    }

    /** Whether the partition is still being created and has never had a leader. */
    boolean isNew() {
        return term == 0;
    }

    /** Whether its rows are not to be trusted. */
    boolean isQuarantined() {
        return role == Role.QUARANTINED;
    }

    /** Whether it waits to be started again. */
    boolean isStopped() {
        return role == Role.STOPPED;
    }

    /** Whether it has failed and has not recovered since. */
    public boolean hasFailed() {
        return failure.isPresent();
    }

    /** Whether nothing is wrong with this replica itself. */
    boolean isRunning() {
        return !hasFailed() && !isQuarantined();
    }

    /** Whether the replica has failed, or an established partition has no known leader. */
    public boolean isInTrouble() {
        return hasFailed() || (leader.isEmpty() && !isNew());
    }

    /** Whether this replica leads. */
    boolean isLeading() {
        return role == Role.LEADING;
    }

    /** Whether another node is known to lead. */
    boolean isElsewhere() {
        return role == Role.FOLLOWING && leader.isPresent();
    }

    /** The reason why no leader is known. */
    public String trouble() {
        if (hasFailed()) {
            return "partition " + partition + " stopped here and is restarting: " + failure.get();
        }
        return isQuarantined()
                ? "partition " + partition + " is quarantined here"
                : "no leader is elected for partition " + partition;
    }

    /** The body of {@code GET /v1/audit/digest}. */
    public Document digestHere() {
        return out -> {
            out.text("partition", Integer.toString(partition));
            out.text("position", partition + ":" + sequence);
            out.text("digest", String.format(Locale.ROOT, "%016x", digest));
            out.number("format", Snapshots.FORMAT);
            out.flag("quarantined", isQuarantined());
        };
    }

    @Override
    public void write(DocumentWriter out) {
        out.text("partition", Integer.toString(partition));
        out.text("role", role.name().toLowerCase(Locale.ROOT));
        leader.ifPresent(node -> out.text("leader", node));
        out.number("term", term);
        out.text("position", partition + ":" + sequence);
        failure.ifPresent(reason -> out.text("failure", reason));
    }
}
