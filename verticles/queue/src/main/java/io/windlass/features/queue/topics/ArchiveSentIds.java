package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.SentId;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Moves the ids of delayed messages that were delivered or purged to those that leave memory for files. Sent by the
 * node, possibly more than once.
 */
@Message(value = 0x0876, format = 5)
public record ArchiveSentIds(Topic.Id topic, List<SentId.Id> ids) implements FreeingCommand {
    @Override
    public long touch(Topics state) {
        state.topics
                .find(topic)
                .ifPresent(found -> state.messageIds.need(
                        found, ids.stream().map(SentId.Id::message).toList()));
        return 0;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Optional<Topic> found = state.topics.find(topic);
        List<SentId> rows = ids.stream()
                .distinct()
                .filter(id -> found.isPresent() && found.get().number() == id.topic())
                .flatMap(id -> state.sentIds.find(id).stream())
                .toList();
        List<SentId.Id> dropped = rows.stream()
                .filter(row -> row.hasEnded(moment) || state.messageIds.isArchived(found.get(), row))
                .map(SentId::id)
                .toList();
        return rows.isEmpty() ? UNCHANGED : Outcome.logged(new SentIdsArchived(this, dropped));
    }

    /** Ids have moved, except the {@code dropped} ones, which have expired or are there already. */
    @Message(value = 0x08F6, format = 5)
    public record SentIdsArchived(ArchiveSentIds cause, List<SentId.Id> dropped) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            Topic topic = state.topics.find(cause.topic).orElseThrow();
            dropped.forEach(state.sentIds::remove);
            for (SentId.Id id : cause.ids) {
                state.sentIds.find(id).ifPresent(row -> state.messageIds.archive(topic, row, moment));
            }
        }
    }
}
