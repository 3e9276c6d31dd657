package io.windlass.features.queue.state.topic;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import java.util.List;
import java.util.Optional;

/**
 * The {@link TopicSetting}s that were set for a topic, by name. The limits of retention are here
 * only if {@link Topic.Retention} cannot express them.
 */
public record TopicConfig(List<Entry> entries) implements Document {
    public static final TopicConfig NONE = new TopicConfig(List.of());

    /** Room for a list of throttled replicas. With it, the changes of 200 topics still fit a frame. */
    public static final int VALUE_CHARS_MAX = 1_000;

    /** A hundred years stand for no limit, so that a time plus the retention fits a long. */
    private static final long FOREVER_MILLIS = 36_525 * 86_400_000L;

    /** A setting with its value. */
    public record Entry(String name, String value) {}

    public boolean isCompacted() {
        return value(TopicSetting.CLEANUP_POLICY).contains("compact");
    }

    /** Whether the limits of retention apply. */
    public boolean isDeleting() {
        return value(TopicSetting.CLEANUP_POLICY).contains("delete");
    }

    public long deleteRetentionMillis() {
        return millis(TopicSetting.DELETE_RETENTION);
    }

    public long minCompactionLagMillis() {
        return millis(TopicSetting.MIN_LAG);
    }

    public long maxCompactionLagMillis() {
        return millis(TopicSetting.MAX_LAG);
    }

    public long segmentMillis() {
        return millis(TopicSetting.SEGMENT_MILLIS);
    }

    public double minCleanableDirtyRatio() {
        return Double.parseDouble(value(TopicSetting.DIRTY_RATIO));
    }

    public boolean isLogAppendTime() {
        return value(TopicSetting.TIMESTAMP_TYPE).equals("LogAppendTime");
    }

    public int maxMessageBytes() {
        return Integer.parseInt(value(TopicSetting.MESSAGE_BYTES));
    }

    /** A duration of at most a hundred years, which fits a long in nanoseconds too. */
    private long millis(TopicSetting setting) {
        long millis = Long.parseLong(value(setting));
        return millis < 0 ? FOREVER_MILLIS : Math.min(millis, FOREVER_MILLIS);
    }

    private String value(TopicSetting setting) {
        return find(setting).orElse(setting.usual());
    }

    private Optional<String> find(TopicSetting setting) {
        for (Entry entry : entries) {
            if (entry.name.equals(setting.name())) {
                return Optional.of(entry.value);
            }
        }
        return Optional.empty();
    }

    /** The limits of the lanes of a topic. */
    public TopicPartition.Keeping keeping(Topic.Retention retention) {
        if (!isDeleting()) {
            return new TopicPartition.Keeping(BatchLocation.nanos(FOREVER_MILLIS), Long.MAX_VALUE, false);
        }
        long millis = find(TopicSetting.RETENTION_MILLIS).isPresent()
                ? millis(TopicSetting.RETENTION_MILLIS)
                : retention.millis();
        return new TopicPartition.Keeping(BatchLocation.nanos(millis), retention.bytes(), false);
    }

    @Override
    public void write(DocumentWriter out) {
        entries.forEach(entry -> out.text(entry.name, entry.value));
    }
}
