package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Consumer;

/** Looks a topic up. */
public record FindTopic(Topic.Id id) implements RowLookup<Topics, Optional<FindTopic.Found>> {
    /** A topic, and whether its partitions are spread over the logs. */
    public record Found(Topic topic, boolean isSpread) {}

    @Override
    public Optional<Found> read(Topics rows, Moment now) {
        return rows.topics.find(id).map(topic -> new Found(topic, rows.spreads.has(topic)));
    }

    /** Asks the topic's home, which refuses if the topic is missing. */
    public static Step<Topics, Found> required(Topic.Id id) {
        return Plan.read(id.route(), new Required(new FindTopic(id)));
    }

    private record Required(FindTopic find) implements Lookup<Topics, Found> {
        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<Found> found) {
            Optional<Found> topic = find.read(rows, now);
            return topic.isPresent()
                    ? Lookup.done(found, topic.get())
                    : new Finding.Found<>(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND));
        }
    }
}
