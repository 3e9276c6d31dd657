package io.windlass.features.queue.state.membership;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.StoredCode;
import io.windlass.kernel.spi.queue.ReaderGroups;

/**
 * The part that a member has in a rebalance. The entries of a group form a linked list, so that a member comes and goes
 * in constant time.
 *
 * @param id a hash of the group and the member id, or the instance id of a static member
 * @param group the number of the group
 * @param heardAtNanos the last logged start of its session; {@link Sessions} has the later ones
 */
public record RosterEntry(
        Id128 id, int group, String member, Status status, GroupMember.Times times, long heardAtNanos, Links links) {
    public static final RecordTable<Id128, RosterEntry> ROWS =
            RecordTable.of("roster-entries", Id128.class, RosterEntry.class);

    /** The link at either end of a list. */
    static final Id128 END = new Id128(0, 0);

    /** The entries of the members that came before and after it. */
    public record Links(Id128 older, Id128 newer) {}

    /** The last step of a member. */
    public enum Status implements StoredCode {
        /** The client has got its id, and is no member until it joins with that. */
        @Code(1)
        RESERVED,
        /** It waits for the others to join. */
        @Code(2)
        JOINED,
        /** A generation has begun, and the member has not asked for its assignment. */
        @Code(3)
        UNSYNCED,
        /** It waits for the leader's assignment. */
        @Code(4)
        SYNCING,
        /** It neither waits nor has to ask for an assignment. */
        @Code(5)
        ACTIVE,
        /** It polls by HTTP, and takes none of these steps. */
        @Code(6)
        POLLING
    }

    /** Whether the member waits for an answer, and so cannot send heartbeats. */
    public boolean isWaiting() {
        return status == Status.JOINED || status == Status.SYNCING;
    }

    public boolean isKafkaMember() {
        return status != Status.RESERVED && status != Status.POLLING;
    }

    public boolean isStatic() {
        return isKafkaMember() && ReaderGroups.instance(member).isPresent();
    }

    RosterEntry linked(Id128 older, Id128 newer) {
        return new RosterEntry(id, group, member, status, times, heardAtNanos, new Links(older, newer));
    }
}
