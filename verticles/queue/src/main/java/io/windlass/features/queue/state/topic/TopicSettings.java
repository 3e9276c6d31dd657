package io.windlass.features.queue.state.topic;

import io.windlass.kernel.field.Read;
import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** All settings of a topic but its partitions and deliveries, as they are stored. */
public record TopicSettings(Topic.Retention retention, TopicConfig config) {
    public static final TopicSettings USUAL = new TopicSettings(Topic.Retention.USUAL, TopicConfig.NONE);

    private static final String MILLIS = TopicSetting.RETENTION_MILLIS.name();
    private static final String BYTES = TopicSetting.RETENTION_BYTES.name();

    /** The values that were set, by Kafka's names. */
    public Map<String, String> byName() {
        Map<String, String> all = new TreeMap<>();
        if (retention.retentionHours() != Topic.Retention.USUAL.retentionHours()) {
            all.put(MILLIS, Long.toString(retention.millis()));
        }
        retention.retentionBytes().ifPresent(bytes -> all.put(BYTES, bytes.toString()));
        config.entries().forEach(entry -> all.put(entry.name(), entry.value()));
        return all;
    }

    /** The settings after some edits, or the refusal of the first that is wrong. */
    public Read<TopicSettings> edited(List<TopicCatalog.Edit> edits) {
        Map<String, String> all = byName();
        for (TopicCatalog.Edit edit : edits) {
            TopicSetting setting = TopicSetting.named(edit.name()).orElseThrow();
            if (edit.operation() == TopicCatalog.Operation.DELETE) {
                all.remove(edit.name());
                continue;
            }
            Read<String> value = setting.edited(all.getOrDefault(edit.name(), setting.usual()), edit);
            if (value instanceof Read.Bad<String> bad) {
                return new Read.Bad<>(bad.why());
            }
            all.put(edit.name(), ((Read.Good<String>) value).value());
        }
        TopicSettings edited = of(all);
        return edited.config.minCompactionLagMillis() > edited.config.maxCompactionLagMillis()
                ? new Read.Bad<>(TopicSetting.refusal(
                        TopicSetting.MIN_LAG.name(), "must not exceed " + TopicSetting.MAX_LAG.name()))
                : Read.good(edited);
    }

    private static TopicSettings of(Map<String, String> all) {
        long millis = Long.parseLong(all.getOrDefault(MILLIS, TopicSetting.RETENTION_MILLIS.usual()));
        long bytes = Long.parseLong(all.getOrDefault(BYTES, TopicSetting.RETENTION_BYTES.usual()));
        Topic.Retention retention = Topic.Retention.of(
                millis < 0 ? Long.MAX_VALUE : millis, bytes < 0 ? Optional.empty() : Optional.of(Math.max(1, bytes)));
        if (retention.millis() == millis) {
            all.remove(MILLIS);
        }
        if (bytes != 0) {
            all.remove(BYTES);
        }
        return new TopicSettings(
                retention,
                new TopicConfig(all.entrySet().stream()
                        .map(one -> new TopicConfig.Entry(one.getKey(), one.getValue()))
                        .toList()));
    }
}
