package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Asks for the topics, in the order of their names. */
public record ListTopics(
        @Tenant int tenant,

        @Pages.Limit int limit,

        @Property(
                value = "The next_cursor of the previous page.",
                example = "invoices",
                pattern = Topic.NAME,
                max = 249)
        Optional<String> cursor)
        implements RowLookup<Topics, List<ConfiguredTopic>> {

    /** A page of the list. */
    public record Page(
            @Property("The topics.") List<ConfiguredTopic> topics,

            @Pages.Next Optional<String> nextCursor) implements RecordDocument {}

    public Plan<Topics> plan() {
        return logs -> Plan.readAll(logs, this)
                .map(parts -> page(parts.stream().flatMap(List::stream).toList()));
    }

    @Override
    public List<ConfiguredTopic> read(Topics rows, Moment now) {
        return rows.topicsByName
                .after(tenant, Optional.empty(), cursor)
                .filter(rows.spreads::isHome)
                .limit(limit + 1L)
                .map(topic -> ConfiguredTopic.of(topic, rows.configs.of(topic)))
                .toList();
    }

    /** The requested page of all topics. */
    public Answer page(List<ConfiguredTopic> all) {
        Function<ConfiguredTopic, String> name = one -> one.topic().id().topic();
        List<ConfiguredTopic> first = Pages.first(all::forEach, name, Optional.empty(), cursor, limit);
        return Answer.done(new Page(first.stream().limit(limit).toList(), Pages.next(first, limit, name)));
    }

    public boolean isAfterCursor(String name) {
        return name.compareTo(cursor.orElse("")) > 0;
    }
}
