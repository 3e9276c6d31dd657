package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Counter;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Edit;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates a topic or changes its settings.
 *
 * @param logs the number of logs over which a new topic is spread, unless the queue has gained some
 */
@Message(value = 0x0830, format = 3)
public record ConfigureTopic(TopicChange change, int logs) implements QueueCommand, Edit<Topics>, AddsRows {
    /** The answer while other logs may still take messages for a deleted topic of that name. */
    static final Unavailable STILL_THERE = new Unavailable(
            Unavailable.Reason.REPLICA_BEHIND, "a topic of this name is being deleted: send the same request again");

    @Override
    public Optional<Document> edited(Topics state) {
        return ConfiguredTopic.find(state, change.id()).map(Document.class::cast);
    }

    /** A change of a topic may shorten its retention. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return state.topics.contains(change.id());
    }

    @Override
    public Optional<Holder> holder(Topics state) {
        return Optional.of(change.id().holder());
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<ConfiguredTopic> before = ConfiguredTopic.find(state, change.id());
        return change.over(before, Outcome::answered, after -> decide(state, before, after, moment));
    }

    private Outcome<Topics> decide(
            Topics state, Optional<ConfiguredTopic> before, ConfiguredTopic after, Moment moment) {
        if (before.filter(after::equals).isPresent()) {
            return Outcome.answered(Answer.done(after));
        }
        boolean isSpread =
                before.map(one -> state.spreads.has(one.topic())).orElse(logs > 1 || state.spreads.allLogs() > 0);
        if (isSpread && state.spreads.isFull()) {
            return Outcome.answered(PutTopic.LOG_BEHIND);
        }
        if (isSpread && before.isEmpty() && state.spreads.isChanging(change.id())) {
            return Outcome.answered(STILL_THERE);
        }
        int number =
                before.isEmpty() ? state.next(Counter.TOPICS) : after.topic().number();
        TopicConfigured event = new TopicConfigured(
                this, number, after.topic().terms(), after.settings().config(), before.isEmpty());
        return EndEpoch.before(
                SkipOffsets.after(event, Stream.of(change.id()), state, moment),
                Stream.of(new EndEpoch(change.id(), event.terms().partitions())),
                state);
    }
}
