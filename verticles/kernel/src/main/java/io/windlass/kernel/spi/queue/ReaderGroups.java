package io.windlass.kernel.spi.queue;

import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Verb;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Consumer groups as the Kafka protocol defines them: members join, one of them assigns the
 * partitions, and all send heartbeats.
 *
 * @param <S> the state of the feature
 */
public interface ReaderGroups<S> {
    /** Identifies a group. */
    record GroupId(int tenant, String group) {}

    /**
     * The identity that a member claims in a request.
     *
     * @param id assigned by the server when the member first joined
     * @param generation the group generation known to the member; negative if not given
     */
    record MemberId(GroupId group, String id, int generation) {}

    /** An assignment strategy that a member supports, with its metadata. */
    record Protocol(String name, ByteBuffer metadata) {}

    /**
     * A request to join a group.
     *
     * @param isNew whether the id was made for this request
     * @param sessionMillis the session timeout
     * @param rebalanceMillis the time allowed for rejoining during a rebalance
     */
    record Joining(
            MemberId member,
            boolean isNew,
            String client,
            int sessionMillis,
            int rebalanceMillis,
            String type,
            List<Protocol> protocols) {}

    /** A member with its metadata and its assignment. */
    record MemberState(String id, String client, ByteBuffer metadata, ByteBuffer assignment) {}

    /**
     * The current state of a group.
     *
     * @param phase {@code Empty}, {@code PreparingRebalance}, {@code CompletingRebalance}, {@code
     *     Stable} or {@code Dead}
     */
    record GroupState(
            String name,
            String phase,
            int generation,
            String type,
            String protocol,
            String leader,
            List<MemberState> members) {}

    /** A group's committed offset; negative if it has none. */
    record Committed(Broker.NamedPartition lane, long offset, String note) {}

    /** The code with which a request was refused for one of its partitions. */
    record Refusal(Broker.NamedPartition lane, String code) {}

    /** Reserves the id of a new member that is not static. */
    Verb.Intent<S> reserve(Joining joining);

    /** Joins a group, or joins it again. */
    Verb.Intent<S> join(Joining joining);

    /** Waits until all members have joined, and returns the new generation. Only its leader gets all members. */
    Verb.Inquiry<S> joined(MemberId member, long waitNanos, Consumer<GroupState> receiver);

    /** Stores the partition assignments that the group leader computed. */
    Verb.Intent<S> assign(MemberId leader, List<MemberState> assignments);

    /** Waits until the group leader has sent the assignments, and returns the group with this member. */
    Verb.Inquiry<S> assigned(MemberId member, long waitNanos, Consumer<GroupState> receiver);

    /** Records a member's heartbeat. */
    Verb.Intent<S> beat(MemberId member);

    /** Removes members from a group. */
    Verb.Intent<S> leave(GroupId group, List<String> members);

    /**
     * Commits a group's offsets, except those that go to {@code refusals}. A commit without a
     * generation needs no membership.
     */
    Plan<S> commit(MemberId member, List<Committed> offsets, Consumer<List<Refusal>> refusals);

    /** Deletes a group's offsets, except those that go to {@code refusals}. */
    Plan<S> forget(GroupId group, List<Broker.NamedPartition> lanes, Consumer<List<Refusal>> refusals);

    /**
     * Returns a group's committed offsets for {@code lanes}, or for all partitions if it is empty.
     */
    Plan<S> committed(GroupId group, List<Broker.NamedPartition> lanes, Consumer<List<Committed>> receiver);

    /** Describes the named groups, or all groups without their members if {@code names} is empty. */
    Plan<S> groups(int tenant, List<String> names, Consumer<List<GroupState>> receiver);

    /** Deletes an empty group and its offsets. */
    Plan<S> removeGroup(GroupId group);

    /** The protocol type of consumer groups. */
    String CONSUMER = "consumer";

    /** The length of a UUID as text. */
    int UUID_CHARS = 36;

    /** An empty buffer. */
    ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** The state reported for a group that does not exist. */
    static GroupState missing(String name) {
        return new GroupState(name, "Dead", 0, "", "", "", List.of());
    }

    /**
     * The id of a static member, which holds its {@code group.instance.id}.
     *
     * @param uuid tells it from earlier members of that instance; 36 characters
     */
    static String staticId(String instance, String uuid) {
        return instance + "#" + uuid;
    }

    /** The {@code group.instance.id} in a {@link #staticId}; empty for another id. */
    static Optional<String> instance(String id) {
        int end = id.length() - UUID_CHARS - 1;
        return end >= 0 && id.charAt(end) == '#' ? Optional.of(id.substring(0, end)) : Optional.empty();
    }

    /** Finds a member of {@code group} by id. */
    static Optional<MemberState> member(GroupState group, String id) {
        return group.members().stream().filter(one -> one.id().equals(id)).findFirst();
    }

    /** The client of a member of the Kafka port, which holds its host. */
    static String clientAt(String id, String host) {
        return id + " @/" + host;
    }

    /** The {@code client.id} in a {@link #clientAt}, or all of another client. */
    static String clientId(String client) {
        int end = client.lastIndexOf(" @/");
        return end < 0 ? client : client.substring(0, end);
    }

    /** The host in a {@link #clientAt}, after a slash as in Kafka; empty for another client. */
    static String host(String client) {
        return client.substring(clientId(client).length()).replace(" @", "");
    }
}
