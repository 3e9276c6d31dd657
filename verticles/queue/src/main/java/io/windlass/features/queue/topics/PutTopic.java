package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Counter;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Creates or changes the mirror of a topic in an external Kafka. In format 2 it did the work of {@link ConfigureTopic}.
 */
@Message(value = 0x0801, format = 2)
public record PutTopic(
        Topic.Id id,

        @Property(
                value = "The number of partitions; 1 by default for a new topic."
                        + " Increasing it changes the partition of keys.",
                example = "4",
                min = 1,
                max = Topic.PARTITIONS_MAX)
        Optional<Integer> partitions,

        Topic.Retention retention,

        @Property(
                value = "The maximum number of deliveries before a message is"
                        + " dead-lettered; 5 by default for a new topic.",
                example = "5",
                min = 1,
                max = Topic.DELIVERIES_MAX)
        Optional<Integer> maxDeliveries)
        implements QueueCommand, AddsRows {
    /** The answer while too many changes of spread topics wait for another log. */
    static final Unavailable LOG_BEHIND = new Unavailable(
            Unavailable.Reason.OVERLOADED,
            "a log of the queue has not taken the last changes of topics: try again later");

    /** A change of a topic adds no row, and may shorten its retention. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return state.topics.contains(id);
    }

    @Override
    public Optional<Holder> holder(Topics state) {
        return Optional.of(id.holder());
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Topic> before = state.topics.find(id);
        int least = before.map(topic -> topic.terms().partitions()).orElse(1);
        int wanted = partitions.orElse(least);
        if (wanted < least) {
            return Outcome.answered(cannotShrink(least));
        }
        Topic.Terms terms = terms(before);
        if (before.isPresent() && before.get().terms().equals(terms)) {
            return Outcome.answered(Answer.done(before.get()));
        }
        if (before.filter(state.spreads::has).isPresent() && state.spreads.isFull()) {
            return Outcome.answered(LOG_BEHIND);
        }
        int number = before.map(Topic::number).orElseGet(() -> state.next(Counter.TOPICS));
        return Outcome.logged(new TopicPut(this, number, terms, before.isEmpty()));
    }

    /** The settings that result for a topic; {@code before} is empty for a new one. */
    private Topic.Terms terms(Optional<Topic> before) {
        Optional<Topic.Terms> old = before.map(Topic::terms);
        return new Topic.Terms(
                partitions.or(() -> old.map(Topic.Terms::partitions)).orElse(1),
                retention,
                maxDeliveries.or(() -> old.map(Topic.Terms::maxDeliveries)).orElse(Topic.Terms.USUAL_DELIVERIES));
    }

    public static Answer cannotShrink(int partitions) {
        return Answer.rejected(QueueRejection.PARTITIONS_CANNOT_SHRINK, out -> out.number("partitions", partitions));
    }
}
