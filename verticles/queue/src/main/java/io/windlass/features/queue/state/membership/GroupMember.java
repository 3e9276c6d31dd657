package io.windlass.features.queue.state.membership;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.kernel.record.RecordTable;
import java.util.List;

/**
 * A member of a consumer group.
 *
 * @param client its client id
 * @param isByHttp whether it polls over HTTP
 * @param generation the last generation it joined
 * @param protocols its assignment strategies; for an HTTP member, one entry with its topics
 * @param assignment its partitions, see {@link Assignment}
 * @param endsAtNanos when its session expires without a heartbeat; never in a group with a roster, see {@link Sessions}
 */
public record GroupMember(
        Id id,
        String client,
        boolean isByHttp,
        Times times,
        int generation,
        List<Protocol> protocols,
        Bytes assignment,
        long endsAtNanos) {
    public static final RecordTable<Id, GroupMember> ROWS =
            RecordTable.of("group-members", Id.class, GroupMember.class);

    /** The size of a subscription or an assignment that is admitted however full the tables are. */
    public static final int SMALL_BYTES = 1_024;

    /** Identifies a member. */
    public record Id(int group, String member) {}

    /**
     * A member's timeouts.
     *
     * @param sessionNanos the maximum time between heartbeats
     * @param rebalanceNanos the maximum time to rejoin
     */
    public record Times(long sessionNanos, long rebalanceNanos) {}

    /** An assignment strategy with the member's metadata for it. */
    public record Protocol(String name, Bytes metadata) {}

    /** Returns a copy whose session was renewed at {@code timeNanos}. */
    public GroupMember seen(long timeNanos) {
        return endingAt(timeNanos + times.sessionNanos);
    }

    public GroupMember endingAt(long end) {
        return new GroupMember(id, client, isByHttp, times, generation, protocols, assignment, end);
    }

    public GroupMember with(Bytes other) {
        return new GroupMember(id, client, isByHttp, times, generation, protocols, other, endsAtNanos);
    }

    /** The names of its strategies, the most preferred first. */
    public List<String> protocolNames() {
        return protocols.stream().map(Protocol::name).toList();
    }

    /** The metadata for {@code protocol}. HTTP members support every strategy. */
    public Bytes metadata(String protocol) {
        return protocols.stream()
                .filter(one -> isByHttp || one.name.equals(protocol))
                .map(Protocol::metadata)
                .findFirst()
                .orElse(Bytes.NONE);
    }
}
