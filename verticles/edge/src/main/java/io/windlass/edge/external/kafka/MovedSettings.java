package io.windlass.edge.external.kafka;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/** The settings of a topic that decide which messages it takes and keeps. */
final class MovedSettings {
    private static final String RETENTION_MILLIS = "retention.ms";
    private static final String RETENTION_BYTES = "retention.bytes";
    static final String TIMESTAMP_TYPE = "message.timestamp.type";
    private static final String MESSAGE_BYTES = "max.message.bytes";
    private static final int MESSAGE_BYTES_MAX = 16 << 20;
    private static final String POLICY = "cleanup.policy";

    /** A copy may have more of these, and no less. A negative value is no limit. */
    private static final List<String> LIMITS =
            List.of(RETENTION_MILLIS, RETENTION_BYTES, MESSAGE_BYTES, "delete.retention.ms", "min.compaction.lag.ms");

    private static final List<String> CHOICES = List.of(POLICY, TIMESTAMP_TYPE);

    private MovedSettings() {}

    /** The values that a copy of the topic gets. */
    static Map<String, String> of(Config source) {
        Map<String, String> values = new TreeMap<>();
        Stream.of(LIMITS, CHOICES, List.of("max.compaction.lag.ms", "min.cleanable.dirty.ratio", "segment.ms"))
                .flatMap(List::stream)
                .forEach(name -> value(source, name).ifPresent(value -> values.put(name, value)));
        // Kafka's limit counts compressed bytes, and MirrorMaker sends messages unpacked.
        values.put(MESSAGE_BYTES, Integer.toString(MESSAGE_BYTES_MAX));
        return values;
    }

    /** A sentence for each setting in which {@code copy} falls short. */
    static Stream<String> faults(Config source, Config copy) {
        return Stream.concat(LIMITS.stream(), CHOICES.stream())
                .filter(name ->
                        !name.startsWith("retention.") || words(source, POLICY).contains("delete"))
                .filter(name -> LIMITS.contains(name)
                        ? limit(copy, name)
                                < Math.min(
                                        limit(source, name),
                                        name.equals(MESSAGE_BYTES) ? MESSAGE_BYTES_MAX : Long.MAX_VALUE)
                        : !words(copy, name).equals(words(source, name)))
                .map(name -> name + " is " + value(source, name).orElse("not shown") + " in Kafka and "
                        + value(copy, name).orElse("not shown") + " in Windlass");
    }

    static boolean isCompacted(Config topic) {
        return words(topic, POLICY).contains("compact");
    }

    /** Whether the broker replaces the timestamps of a topic. */
    static boolean hasAppendTime(Config topic) {
        return words(topic, TIMESTAMP_TYPE).contains("LogAppendTime");
    }

    private static long limit(Config topic, String name) {
        return value(topic, name)
                .map(Long::parseLong)
                .filter(number -> number >= 0)
                .orElse(Long.MAX_VALUE);
    }

    private static Set<String> words(Config topic, String name) {
        return Stream.of(value(topic, name).orElse("").split(",", -1))
                .map(String::strip)
                .collect(Collectors.toSet());
    }

    private static Optional<String> value(Config topic, String name) {
        return Optional.ofNullable(topic.get(name)).map(ConfigEntry::value);
    }
}
