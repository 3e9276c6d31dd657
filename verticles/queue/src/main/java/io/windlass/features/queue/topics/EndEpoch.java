package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Epochs;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Stores the {@link Epochs} of a topic's lanes in one log. Its event goes before the one that adds partitions. */
@Message(value = 0x0866, format = 5)
public record EndEpoch(Topic.Id topic, int partitions) implements FreeingCommand {
    /** The outcome of a change of topics, behind those of {@code endings} that are due. Format 4 goes without them. */
    static Outcome<Topics> before(Outcome.Logged<Topics> change, Stream<EndEpoch> endings, Topics state) {
        Map<Topic.Id, Event<Topics>> due = new LinkedHashMap<>();
        endings.filter(one -> !one.lanes(state).isEmpty())
                .forEach(one -> due.putIfAbsent(one.topic, new EpochEnded(one)));
        // An outcome with a fallback would put off the revision.
        if (due.isEmpty() || !state.deliveries.isRevised()) {
            return change;
        }
        List<Event<Topics>> events =
                Stream.concat(due.values().stream(), change.events().stream()).toList();
        return new Outcome.Logged<>(events, change.events(), change.answer());
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return lanes(state).isEmpty() ? UNCHANGED : Outcome.logged(new EpochEnded(this));
    }

    /** The lanes with messages of the present epoch, if the topic grows. */
    private List<TopicPartition> lanes(Topics state) {
        return state.topics.find(topic).stream()
                .filter(found -> found.terms().partitions() < partitions)
                .flatMap(found -> state.lanesHere(found).stream())
                .filter(lane -> !lane.isEmpty() && Epochs.of(state, lane).presentFrom() < lane.end())
                .toList();
    }

    /** Later messages of the topic belong to a new epoch. */
    @Message(value = 0x08E6, format = 5)
    public record EpochEnded(EndEpoch cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            int epoch = state.topics.get(cause.topic).terms().partitions();
            cause.lanes(state)
                    .forEach(lane -> state.epochs.put(Epochs.of(state, lane).ending(epoch, lane)));
        }
    }
}
