package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Reads the topics of a tenant whose home a log is. */
public record AllTopics(int tenant) implements RowLookup<Topics, List<ConfiguredTopic>> {
    @Override
    public List<ConfiguredTopic> read(Topics rows, Moment now) {
        return rows.topics(tenant).stream()
                .map(topic -> ConfiguredTopic.of(topic, rows.configs.of(topic)))
                .toList();
    }
}
