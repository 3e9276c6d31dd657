package io.windlass.features.queue.state.topic;

import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.table.TableSource;

/** The {@link TopicConfig} of each topic that was created or changed in format 3. */
public final class TopicConfigs {
    public static final RecordTable<Integer, Row> ROWS = RecordTable.of("topic-configs", Integer.class, Row.class);

    private final Records<Integer, Row> rows;

    record Row(int topic, TopicConfig config) implements TopicRow {
        @Override
        public int topicNumber() {
            return topic;
        }
    }

    public TopicConfigs(TableSource source) {
        this.rows = ROWS.in(source);
    }

    public TopicConfig of(Topic topic) {
        return of(topic.number());
    }

    /** The config of the topic with this number. */
    public TopicConfig of(int topic) {
        return rows.find(topic).map(Row::config).orElse(TopicConfig.NONE);
    }

    /**
     * Whether a topic has a row, so that released events may do more for it than their release did.
     */
    public boolean has(int topic) {
        return rows.contains(topic);
    }

    public void put(Topic topic, TopicConfig config) {
        rows.put(new Row(topic.number(), config));
    }

    public void remove(Topic topic) {
        rows.removeIfPresent(topic.number());
    }
}
