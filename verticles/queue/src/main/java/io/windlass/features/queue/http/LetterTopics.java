package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** Asks for the topics that have dead letters. It reads no other topics. */
public record LetterTopics(@Tenant int tenant) implements RowLookup<Topics, List<String>> {
    private static final int NAMED_MAX = 20;

    record LetterTopicCount(
            @Property(value = "The number of topics with dead letters.", example = "1")
            int count,

            @Property(value = "The first 20 of them, by name.", example = "orders")
            List<String> topics)
            implements RecordDocument {}

    public Plan<Topics> plan() {
        return logs -> Plan.readAll(logs, this).map(parts -> {
            List<String> all =
                    parts.stream().flatMap(List::stream).distinct().sorted().toList();
            return Answer.done(new LetterTopicCount(
                    all.size(), all.stream().limit(NAMED_MAX).toList()));
        });
    }

    @Override
    public List<String> read(Topics committed, Moment now) {
        return committed
                .deliveries
                .letters
                .topics()
                .filter(topic -> topic.id().tenant() == tenant)
                .map(topic -> topic.id().topic())
                .toList();
    }
}
