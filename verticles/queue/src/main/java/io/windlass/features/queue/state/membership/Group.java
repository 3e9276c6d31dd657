package io.windlass.features.queue.state.membership;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.record.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A consumer group, which assigns each partition to one member.
 *
 * <pre>
 *   EMPTY --join--> JOINING --all have joined--> SYNCING --the leader has assigned--> STABLE
 *                      ^-------------- a member joins or leaves ----------------------/
 * </pre>
 *
 * <p>HTTP members skip this protocol. If a group has only HTTP members, the node assigns the
 * partitions and the group is stable at once.
 *
 * @param number identifies the group in other rows
 * @param members the member ids in joining order, as long as the group has no roster
 * @param changes the latest rebalances, with their reasons
 * @param roster empty until the first join or heartbeat in format 5
 */
public record Group(
        Id id,
        int number,
        State state,
        List<String> members,

        @Property(value = "The latest rebalances.", max = Group.CHANGES_MAX)
        List<Change> changes,

        @Since(5) Optional<Roster> roster) {
    public static final RecordTable<Id, Group> ROWS = RecordTable.of("reader-groups", Id.class, Group.class);

    static final int CHANGES_MAX = 10;

    /** An empty, unused group is deleted after 30 days, unless it has work left. */
    private static final long IDLE_NANOS = 30 * 86_400_000_000_000L;

    private static final Holder.Kind HOLDER =
            new Holder.Kind("consumer group", "acknowledge its messages, or redrive or delete its dead letters");

    /** Identifies a group. */
    public record Id(
            @Tenant int tenant,

            @Property(value = "The consumer group.", example = "shipping")
            String group) {
        public Holder holder() {
            return HOLDER.of(Math.max(0, tenant), group);
        }

        /** A fixed-size hash of the id, for use in other rows' keys. */
        public Id128 code() {
            return Hashes.ofTenantText(tenant, group);
        }
    }

    /**
     * The rebalance state.
     *
     * @param type the protocol type of the Kafka members; empty if there are none
     * @param protocol the chosen assignment strategy
     * @param deadlineAtNanos the end of a phase of a rebalance, or the expiry of an empty group
     * @param topicChanges the value of {@code Topics.changes} at the last assignment
     */
    public record State(
            int generation,
            Phase phase,
            String type,
            String protocol,
            String leader,
            long deadlineAtNanos,
            long topicChanges) {
        public static final State NEW = new State(0, Phase.EMPTY, "", "", "", Long.MAX_VALUE, 0);

        /** Returns the empty state, with the idle timeout starting at {@code timeNanos}. */
        public State empty(long timeNanos) {
            return in(Phase.EMPTY, timeNanos + IDLE_NANOS);
        }

        public State with(String otherType, String otherLeader) {
            return new State(generation, phase, otherType, protocol, otherLeader, deadlineAtNanos, topicChanges);
        }

        /** The next generation; without a leader it has no Kafka members. */
        public State next(Phase other, String chosen, String otherLeader, long changes) {
            String kept = otherLeader.isEmpty() ? "" : type;
            return new State(generation + 1, other, kept, chosen, otherLeader, Long.MAX_VALUE, changes);
        }

        public State in(Phase other, long deadline) {
            return new State(generation, other, type, protocol, leader, deadline, topicChanges);
        }
    }

    /** The phases of a group. */
    public enum Phase implements StoredCode {
        /** It has no members. */
        @Code(1)
        EMPTY("Empty"),
        /** Members join, or join again. */
        @Code(2)
        JOINING("PreparingRebalance"),
        /** The leader assigns partitions. */
        @Code(3)
        SYNCING("CompletingRebalance"),
        /** Every member has its assignment. */
        @Code(4)
        STABLE("Stable");

        private final String told;

        Phase(String told) {
            this.told = told;
        }

        /** Kafka's name for this phase. */
        public String told() {
            return told;
        }
    }

    /** A rebalance with its time and reason. */
    public record Change(
            @Property(name = "time", value = "When.", example = "2026-11-22T09:00:00.000000000Z")
            long cameAtNanos,

            @Property(value = "The reason.", example = "member m1 has come", max = 300)
            String why) {}

    /**
     * Whether the node need not reassign partitions: a Kafka leader does so, or no topic has
     * changed.
     */
    public boolean isShared(long topicChanges) {
        return state.phase != Phase.STABLE || !state.leader.isEmpty() || state.topicChanges == topicChanges;
    }

    /** Whether it had members before it had a roster. */
    public boolean predatesFormat5() {
        return roster.map(Roster::predatesFormat5).orElse(state.generation > 0);
    }

    /** The number of members. */
    public int size() {
        return roster.map(Roster::size).orElse(members.size());
    }

    public Group with(Roster other) {
        return new Group(id, number, state, List.of(), changes, Optional.of(other));
    }

    public Group with(State other) {
        return new Group(id, number, other, members, changes, roster);
    }

    public Group withMembers(List<String> others) {
        return new Group(id, number, state, List.copyOf(others), changes, roster);
    }

    public Group because(long timeNanos, String why) {
        List<Change> all = new ArrayList<>(changes);
        all.add(new Change(timeNanos, why));
        int first = Math.max(0, all.size() - CHANGES_MAX);
        return new Group(id, number, state, members, List.copyOf(all.subList(first, all.size())), roster);
    }
}
