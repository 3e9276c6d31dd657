package io.windlass.features.queue.state.topic;

import io.windlass.features.queue.batch.Batch;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.spi.queue.TopicCatalog;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A setting of topics, under Kafka's name. It takes the same values at creation and later. A value that
 * promises more than the queue does is lowered to what it does, and the topic's description shows that.
 *
 * @param usual the default value
 * @param isForHttp whether it changes what the queue does. The others are only stored and shown
 */
public record TopicSetting(String name, String usual, SettingValues values, boolean isForHttp, String about) {
    private static final String NEVER = Long.toString(Long.MAX_VALUE);

    public static final TopicSetting RETENTION_MILLIS = obeyed(
            "retention.ms",
            Long.toString(Topic.Retention.USUAL.millis()),
            SettingValues.longs(-1),
            "The time for which a message is kept after its arrival; -1 for ever.");
    public static final TopicSetting RETENTION_BYTES = obeyed(
            "retention.bytes",
            "-1",
            SettingValues.longs(Long.MIN_VALUE),
            "The bytes that each partition keeps; -1 for no limit.");
    static final TopicSetting CLEANUP_POLICY = obeyed(
            "cleanup.policy",
            "delete",
            SettingValues.someOf("compact", "delete"),
            "With delete the retention applies; compact keeps the newest of each key.");
    static final TopicSetting DELETE_RETENTION = obeyed(
            "delete.retention.ms",
            "86400000",
            SettingValues.longs(0),
            "The time for which compaction keeps a tombstone.");
    static final TopicSetting MIN_LAG = obeyed(
            "min.compaction.lag.ms",
            "0",
            SettingValues.longs(0),
            "The time for which compaction leaves a message alone.");
    static final TopicSetting MAX_LAG = obeyed(
            "max.compaction.lag.ms",
            NEVER,
            SettingValues.longs(1),
            "The time after which a message is compacted, however few are new.");
    static final TopicSetting DIRTY_RATIO = obeyed(
            "min.cleanable.dirty.ratio",
            "0.5",
            SettingValues.RATIO,
            "The share of new messages at which a partition is compacted at the latest.");
    static final TopicSetting SEGMENT_MILLIS = obeyed(
            "segment.ms",
            "604800000",
            SettingValues.longs(1),
            "The longest time for which compaction leaves the newest messages alone.");
    static final TopicSetting TIMESTAMP_TYPE = obeyed(
            "message.timestamp.type",
            "CreateTime",
            SettingValues.oneOf("CreateTime", "LogAppendTime"),
            "Whether a message has the timestamp of its producer or of its arrival.");
    static final TopicSetting MESSAGE_BYTES = obeyed(
            "max.message.bytes",
            Integer.toString(Batch.BYTES_MAX),
            SettingValues.ints(0, Integer.MAX_VALUE).atMost(Unpacker.BYTES_MAX),
            "The size of the largest batch.");

    private static final SettingValues INTS = SettingValues.ints(0, Integer.MAX_VALUE);
    private static final String UNCHANGED = "Batches are stored as their producer has made them.";
    private static final String UNTIERED = "There is no tiered storage: the nodes keep all messages.";
    private static final String UNTHROTTLED = "Replication is not throttled by topic.";

    /** The settings of Kafka's features that the queue lacks. */
    private static final List<TopicSetting> MISSING = List.of(
            met(
                    "compression.type",
                    "producer",
                    SettingValues.oneOf("producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"),
                    UNCHANGED),
            met("compression.gzip.level", "-1", SettingValues.ints(-1, 9), UNCHANGED),
            met("compression.lz4.level", "9", SettingValues.ints(1, 17), UNCHANGED),
            met("compression.zstd.level", "3", SettingValues.ints(-131_072, 22), UNCHANGED),
            met("message.format.version", "3.0-IV1", SettingValues.any("STRING"), UNCHANGED),
            unchecked("message.timestamp.before.max.ms"),
            unchecked("message.timestamp.after.max.ms"),
            unchecked("message.timestamp.difference.max.ms"),
            met("remote.storage.enable", "false", SettingValues.FLAG, UNTIERED),
            met("remote.log.copy.disable", "false", SettingValues.FLAG, UNTIERED),
            met("remote.log.delete.on.disable", "false", SettingValues.FLAG, UNTIERED),
            met("local.retention.ms", "-2", SettingValues.longs(-2), UNTIERED),
            met("local.retention.bytes", "-2", SettingValues.longs(-2), UNTIERED),
            met("leader.replication.throttled.replicas", "", SettingValues.any(SettingValues.LIST), UNTHROTTLED),
            met("follower.replication.throttled.replicas", "", SettingValues.any(SettingValues.LIST), UNTHROTTLED));

    private static final List<TopicSetting> PRESENT = List.of(
            RETENTION_MILLIS,
            RETENTION_BYTES,
            CLEANUP_POLICY,
            DELETE_RETENTION,
            MIN_LAG,
            MAX_LAG,
            DIRTY_RATIO,
            SEGMENT_MILLIS,
            TIMESTAMP_TYPE,
            MESSAGE_BYTES,
            met(
                    TopicCatalog.MIN_IN_SYNC,
                    "1",
                    SettingValues.ints(1, Integer.MAX_VALUE),
                    "Most replicas have a message before it is acknowledged."),
            met(
                    "unclean.leader.election.enable",
                    "false",
                    SettingValues.FLAG,
                    "A leader always has every acknowledged message."),
            met(
                    "message.downconversion.enable",
                    "false",
                    SettingValues.FLAG,
                    "Consumers that need an older format are never served."),
            synced("flush.messages", "1", SettingValues.longs(1)),
            synced("flush.ms", "0", SettingValues.longs(0)),
            ofFiles("segment.bytes", "1073741824", INTS),
            ofFiles("segment.jitter.ms", "0", SettingValues.longs(0)),
            ofFiles("segment.index.bytes", "10485760", INTS),
            ofFiles("index.interval.bytes", "4096", INTS),
            ofFiles("file.delete.delay.ms", "60000", SettingValues.longs(0)),
            ofFiles("preallocate", "false", SettingValues.FLAG));

    /** The settings that came with Kafka 4, which a node of format 5 does not know. */
    public static final List<TopicSetting> OF_KAFKA_4 = List.of(
            met("remote.copy.lag.ms", "0", SettingValues.longs(-1), UNTIERED),
            met("remote.copy.lag.bytes", "-1", SettingValues.longs(-1), UNTIERED),
            met("errors.deadletterqueue.group.enable", "false", SettingValues.FLAG, "There are no share groups."),
            met(
                    "max.decompressed.message.bytes",
                    "2147483639",
                    SettingValues.ints(1, 2_147_483_639),
                    "One limit holds for the decompressed batches of all topics."));

    /** All settings. */
    public static final List<TopicSetting> ALL =
            Stream.of(PRESENT, MISSING, OF_KAFKA_4).flatMap(List::stream).toList();

    private static TopicSetting obeyed(String name, String usual, SettingValues values, String about) {
        return new TopicSetting(name, usual, values, true, about);
    }

    private static TopicSetting met(String name, String usual, SettingValues values, String about) {
        return new TopicSetting(name, usual, values, false, about);
    }

    private static TopicSetting synced(String name, String usual, SettingValues values) {
        return met(name, usual, values, "Every message is on disk before it is acknowledged.");
    }

    private static TopicSetting ofFiles(String name, String usual, SettingValues values) {
        return met(name, usual, values, "Tunes the files of Kafka; here topics share the files of a log.");
    }

    private static TopicSetting unchecked(String name) {
        return met(name, NEVER, SettingValues.longs(0).storedAs(any -> NEVER), "Timestamps are not checked.");
    }

    public static Optional<TopicSetting> named(String name) {
        return ALL.stream().filter(one -> one.name.equals(name)).findFirst();
    }

    /** The setting as the Kafka port shows it. */
    public TopicCatalog.Setting shown() {
        return new TopicCatalog.Setting(name, usual, values.type(), about);
    }

    /** The value after an edit that does not delete it. */
    Read<String> edited(String before, TopicCatalog.Edit edit) {
        String text = edit.value().strip();
        if (edit.operation() != TopicCatalog.Operation.SET) {
            if (!values.type().equals(SettingValues.LIST)) {
                return new Read.Bad<>(refusal(name, "is no list: set it instead"));
            }
            List<String> items = new ArrayList<>(SettingValues.items(before));
            if (edit.operation() == TopicCatalog.Operation.APPEND) {
                items.addAll(SettingValues.items(text));
            } else {
                items.removeAll(SettingValues.items(text));
            }
            text = String.join(",", items);
        }
        return values.reader()
                .apply(text)
                .map(Read::good)
                .orElseGet(() -> new Read.Bad<>(refusal(name, "must be " + values.wanted())));
    }

    /** The refusal of a setting; {@code why} follows its name. */
    public static Malformed refusal(String name, String why) {
        return new Malformed(TopicCatalog.INVALID_CONFIG, "config/" + Malformed.escaped(name), name + " " + why);
    }
}
