package io.windlass.features.queue.http;

import io.windlass.features.queue.groups.Join;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.membership.TopicSizes;
import io.windlass.kernel.record.Property;
import java.util.List;
import java.util.Map;

/** A member's request for messages. */
public record PollRequest(
        Group.Id group,

        @Property(value = "The member id, chosen by the consumer.", example = "m1")
        String member,

        @Property(value = "The subscribed topics.", example = "orders", min = 1, max = 100)
        List<String> topics,

        @Property(
                value = "The maximum number of messages; fewer are returned if they are" + " large.",
                example = "100",
                min = 1,
                max = 1_000,
                defaultValue = "100")
        int limit,

        @Property(value = "The long-poll timeout in milliseconds.", example = "1000", max = 30_000, defaultValue = "0")
        int waitMs,

        @Property(
                value = "The visibility timeout in seconds, after which an" + " unacknowledged message is redelivered.",
                example = "30",
                min = 1,
                max = 43_200,
                defaultValue = "30")
        int visibleSeconds,

        @Property(
                value = "Whether messages are acknowledged on delivery, which" + " makes delivery at most once.",
                defaultValue = "false")
        boolean autoAck,

        @Property(
                value = "The unit that members share out. With keys, each key" + " keeps its order.",
                defaultValue = "partitions")
        Sharing share) {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /** A poll sends no heartbeat so soon after another. */
    private static final long HEARTBEAT_NANOS = 250 * NANOS_PER_MILLI;

    /** The session of an HTTP member lasts for at least 10 seconds after each poll. */
    private static final GroupMember.Times TIMES = new GroupMember.Times(10 * NANOS_PER_SECOND + HEARTBEAT_NANOS, 0);

    static boolean needsHeartbeat(GroupMember member, long nowNanos) {
        // The end of the session is a time of the log, which may be ahead.
        return Math.abs(member.seen(nowNanos).endsAtNanos() - member.endsAtNanos()) > HEARTBEAT_NANOS;
    }

    long waitNanos() {
        return waitMs * NANOS_PER_MILLI;
    }

    public long visibleNanos() {
        return visibleSeconds * NANOS_PER_SECOND;
    }

    /** The command that makes it a member; see {@link TopicSizes} for {@code sizes}. */
    Join join(Map<String, Integer> sizes) {
        return new Join(group, member, true, member, TIMES, "", TopicSizes.protocols(sorted(), share, sizes));
    }

    public List<String> sorted() {
        return topics.stream().distinct().sorted().toList();
    }

    /** Whether {@code known} is an HTTP member subscribed to exactly these topics. */
    boolean isLike(GroupMember known) {
        return known.isByHttp()
                && Sharing.of(known) == share
                && Assignment.topics(known.metadata("")).equals(sorted());
    }
}
