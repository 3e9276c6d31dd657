package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Range;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Looks a topic up. */
public record FindTopic(Topic.Id id) implements RowLookup<Topics, Optional<FindTopic.Found>> {
    /**
     * A topic, and whether its partitions are spread over the logs.
     *
     * @param batchBytesMax its {@code max.message.bytes}; 0 from another node before format 5
     */
    public record Found(
            Topic topic,
            boolean isSpread,
            @Since(4) List<Range> ranges,
            @Since(5) int batchBytesMax) {}

    @Override
    public Optional<Found> read(Topics rows, Moment now) {
        return rows.topics
                .find(id)
                .map(topic -> new Found(
                        topic,
                        rows.spreads.has(topic),
                        rows.spreads.ranges(topic),
                        rows.configs.of(topic).maxMessageBytes()));
    }

    /** Asks the topic's home, which refuses if the topic is missing. */
    public static Step<Topics, Found> required(Topic.Id id) {
        return Plan.read(id.route(), new Required(new FindTopic(id)));
    }

    /** Repeats {@code step} while a log lacks its copy of a topic that has just got a further range. */
    public static <T> Step<Topics, T> whenCopied(Topic.Id id, Supplier<Step<Topics, T>> step) {
        return step.get()
                .recover(refusal -> isMissing(refusal)
                        ? required(id)
                                .then(found -> found.ranges.isEmpty()
                                        ? Plan.refuse(refusal)
                                        : Plan.retry(() -> whenCopied(id, step), SharedTable.STALE))
                        : Plan.refuse(refusal));
    }

    public static boolean isMissing(Answer refusal) {
        return refusal instanceof Rejected rejected
                && rejected.rejection().code().equals(QueueRejection.TOPIC_NOT_FOUND.code());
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
