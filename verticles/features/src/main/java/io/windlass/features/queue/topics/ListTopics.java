package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Asks for the topics, in the order of their names. */
public record ListTopics(
        @Tenant int tenant,

        @Property(value = "The maximum number of topics.", example = "100", min = 1, max = 1_000, defaultValue = "100")
        int limit,

        @Property(
                value = "The next_cursor of the previous page.",
                example = "invoices",
                pattern = Topic.NAME,
                max = 249)
        Optional<String> cursor) {

    /** A page of the list. */
    public record Page(
            @Property("The topics.") List<ConfiguredTopic> topics,

            @Property(value = "The cursor of the next page; null on the last page.", example = "invoices", max = 249)
            Optional<String> nextCursor)
            implements RecordDocument {}

    public Step<Topics, Answer> read(int logs) {
        return Plan.readAll(logs, new AllTopics(tenant))
                .map(parts -> page(parts.stream().flatMap(List::stream).toList()));
    }

    /** The requested page of all topics. */
    public Answer page(List<ConfiguredTopic> all) {
        List<ConfiguredTopic> rest = all.stream()
                .filter(one -> isAfterCursor(one.topic().id().topic()))
                .sorted(Comparator.comparing(one -> one.topic().id().topic()))
                .toList();
        if (rest.size() <= limit) {
            return Answer.done(new Page(rest, Optional.empty()));
        }
        return Answer.done(new Page(
                rest.subList(0, limit),
                Optional.of(rest.get(limit - 1).topic().id().topic())));
    }

    public boolean isAfterCursor(String name) {
        return name.compareTo(cursor.orElse("")) > 0;
    }
}
