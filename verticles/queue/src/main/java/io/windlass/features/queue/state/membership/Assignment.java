package io.windlass.features.queue.state.membership;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.spi.queue.Broker;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Partitions by topic, in the encoding of Kafka's consumer protocol. A subscription lists only
 * topics; an assignment also lists their partitions.
 *
 * <pre>
 *   version i16 | count i32 | topics: length i16, UTF-8 [, count i32, partitions i32] | -1 i32
 * </pre>
 *
 * <p>In this form an HTTP member's assignment might not fit into a row, so it is packed: the
 * version is -1, and each topic is followed by a bit set of partitions.
 *
 * <pre>
 *   -1 i16 | count i32 | topics: length i16, UTF-8, count of bytes i32, bits
 * </pre>
 */
public record Assignment(Map<String, List<Integer>> byTopic) {
    public static final Assignment NONE = new Assignment(Map.of());
    public static final Comparator<Broker.NamedPartition> ORDER =
            Comparator.comparing(Broker.NamedPartition::topic).thenComparingInt(Broker.NamedPartition::partition);

    private static final int TOPIC_BYTES_MAX = 249;
    private static final int COUNT_MAX = 100_000;
    private static final short PACKED = -1;

    /** Encodes a subscription to {@code topics}. */
    static Bytes subscription(List<String> topics) {
        ByteBuffer out = ByteBuffer.allocate(10 + topics.size() * (2 + TOPIC_BYTES_MAX));
        out.putShort((short) 0).putInt(topics.size());
        topics.forEach(topic -> put(topic, out));
        return Bytes.of(out.putInt(-1).flip());
    }

    public Bytes assignment() {
        int lanes = byTopic.values().stream().mapToInt(List::size).sum();
        ByteBuffer out = ByteBuffer.allocate(10 + byTopic.size() * (6 + TOPIC_BYTES_MAX) + 4 * lanes);
        out.putShort((short) 0).putInt(byTopic.size());
        byTopic.forEach((topic, partitions) -> {
            put(topic, out);
            out.putInt(partitions.size());
            partitions.forEach(out::putInt);
        });
        return Bytes.of(out.putInt(-1).flip());
    }

    /** Encodes the assignment in packed form, which takes at most 38 KiB per member. */
    public Bytes packed() {
        int bits = byTopic.size() * (6 + TOPIC_BYTES_MAX + Topic.PARTITIONS_MAX / Byte.SIZE);
        ByteBuffer out = ByteBuffer.allocate(6 + bits);
        out.putShort(PACKED).putInt(byTopic.size());
        byTopic.forEach((topic, partitions) -> {
            BitSet set = new BitSet();
            partitions.forEach(set::set);
            byte[] bytes = set.toByteArray();
            put(topic, out);
            out.putInt(bytes.length).put(bytes);
        });
        return Bytes.of(out.flip());
    }

    private static void put(String topic, ByteBuffer out) {
        byte[] bytes = topic.getBytes(StandardCharsets.UTF_8);
        out.putShort((short) bytes.length).put(bytes);
    }

    /** The topics that a subscription names; none if it is unreadable. */
    public static List<String> topics(Bytes subscription) {
        return List.copyOf(read(subscription, false).byTopic.keySet());
    }

    /** The partitions of an assignment; none if it is unreadable. */
    public static Assignment assigned(Bytes assignment) {
        return read(assignment, true);
    }

    private static Assignment read(Bytes bytes, boolean hasPartitions) {
        ByteBuffer in = bytes.buffer().duplicate();
        Map<String, List<Integer>> topics = new TreeMap<>();
        try {
            boolean isPacked = in.getShort() == PACKED;
            for (int count = count(in); count > 0; count--) {
                byte[] topic = new byte[Math.min(in.getShort() & 0xFFFF, in.remaining())];
                in.get(topic);
                int size = hasPartitions ? count(in) : 0;
                List<Integer> partitions = isPacked ? bits(in, size) : numbers(in, size);
                topics.put(new String(topic, StandardCharsets.UTF_8), partitions);
            }
        } catch (BufferUnderflowException unreadable) {
            return NONE;
        }
        return new Assignment(topics);
    }

    private static List<Integer> bits(ByteBuffer in, int size) {
        byte[] bytes = new byte[size];
        in.get(bytes);
        return BitSet.valueOf(bytes).stream().boxed().toList();
    }

    private static List<Integer> numbers(ByteBuffer in, int size) {
        List<Integer> partitions = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            partitions.add(in.getInt());
        }
        return partitions;
    }

    private static int count(ByteBuffer in) {
        int count = in.getInt();
        if (count < 0 || count > COUNT_MAX) {
            throw new BufferUnderflowException();
        }
        return count;
    }

    public boolean contains(String topic, int partition) {
        return byTopic.getOrDefault(topic, List.of()).contains(partition);
    }

    /** Each partition once, even if a client has assigned it twice. */
    public List<Broker.NamedPartition> all() {
        List<Broker.NamedPartition> all = new ArrayList<>();
        byTopic.forEach(
                (topic, partitions) -> partitions.forEach(one -> all.add(new Broker.NamedPartition(topic, one))));
        return all.stream().distinct().toList();
    }
}
