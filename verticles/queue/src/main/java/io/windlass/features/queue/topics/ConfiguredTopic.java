package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.state.topic.TopicSettings;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** A topic with its config, as answers show it. */
public record ConfiguredTopic(
        Topic topic,

        @Property(
                value = "Further settings, by Kafka's names.",
                example = "{\"cleanup.policy\":\"compact\"}",
                type = ConfigType.class,
                omitted = true)
        Optional<TopicConfig> config)
        implements RecordDocument {

    public static ConfiguredTopic of(Topic topic, TopicConfig config) {
        return new ConfiguredTopic(
                topic, Optional.of(config).filter(one -> !one.entries().isEmpty()));
    }

    public static Optional<ConfiguredTopic> find(Topics rows, Topic.Id id) {
        return rows.topics.find(id).map(topic -> of(topic, rows.configs.of(topic)));
    }

    public TopicSettings settings() {
        return new TopicSettings(topic.terms().retention(), config.orElse(TopicConfig.NONE));
    }

    /** Looks a topic up in its home. */
    public record Find(Topic.Id id) implements RowLookup<Topics, Optional<ConfiguredTopic>> {
        @Override
        public Optional<ConfiguredTopic> read(Topics rows, Moment now) {
            return find(rows, id);
        }
    }
}
