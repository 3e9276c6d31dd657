package io.windlass.features.queue.state.membership;

import io.windlass.features.queue.batch.Bytes;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The partition counts of topics in other logs, which the coordinator cannot look up. A member by
 * HTTP brings them as its second protocol: 32 bits for each topic of its subscription, 0 for a
 * topic that is missing or is in the coordinator's log.
 */
public final class TopicSizes {
    private TopicSizes() {}

    /** The protocols of a member by HTTP; {@code topics} are sorted. */
    public static List<GroupMember.Protocol> protocols(
            List<String> topics, Sharing sharing, Map<String, Integer> sizes) {
        GroupMember.Protocol subscription =
                new GroupMember.Protocol(sharing.protocol(), Assignment.subscription(topics));
        if (sizes.isEmpty()) {
            return List.of(subscription);
        }
        ByteBuffer counts = ByteBuffer.allocate(topics.size() * Integer.BYTES);
        topics.forEach(topic -> counts.putInt(sizes.getOrDefault(topic, 0)));
        return List.of(subscription, new GroupMember.Protocol("sizes", Bytes.of(counts.flip())));
    }

    /** The counts that a member by HTTP has brought. */
    public static Map<String, Integer> of(GroupMember member) {
        Map<String, Integer> sizes = new TreeMap<>();
        if (member.protocols().size() < 2) {
            return sizes;
        }
        ByteBuffer counts = member.protocols().get(1).metadata().buffer().duplicate();
        Assignment.topics(member.metadata("")).forEach(topic -> sizes.put(topic, counts.getInt()));
        sizes.values().removeIf(size -> size == 0);
        return sizes;
    }
}
