package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/** Removes the expired messages of a lane. Sent by the node, possibly more than once. */
@Message(value = 0x0804, format = 2)
public record Trim(TopicPartition.Id lane) implements FreeingCommand {
    /** The command that removes only what had expired at a time before that of the log. */
    public static FreeingCommand asOf(Topics rows, TopicPartition lane, long nowNanos) {
        long start = rows.expiredBefore(lane, nowNanos);
        return rows.numbered(lane.topicNumber())
                .filter(any -> !lane.keeping().isDeleted())
                .<FreeingCommand>map(
                        topic -> new DeleteMessages(topic.id(), lane.id().partition(), start, false, Optional.empty()))
                .orElseGet(() -> new Trim(lane.id()));
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<TopicPartition> found = state.lane(lane);
        long start =
                found.map(one -> state.expiredBefore(one, moment.timeNanos())).orElse(0L);
        return found.isPresent() && start > found.get().start() ? Outcome.logged(new Trimmed(this, start)) : UNCHANGED;
    }
}
