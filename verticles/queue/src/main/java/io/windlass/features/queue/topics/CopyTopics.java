package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Spreads;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.stream.Stream;

/**
 * Brings the copies of spread topics up to date. Their home has admitted the changes, and a refusal
 * here would hold back its deletions too. Sent by the node, possibly more than once.
 *
 * @param home the index of the log that has made the changes
 * @param log the index of the receiving log
 * @param logs the number of founded logs
 */
@Message(value = 0x081A, format = 3)
public record CopyTopics(int home, int log, int logs, List<Spreads.Change> changes) implements FreeingCommand {
    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        return decide(new TopicsCopied(this), state, moment);
    }

    Outcome<Topics> decide(QueueEvent copied, Topics state, Moment moment) {
        List<Spreads.Change> missing = missing(state);
        if (missing.isEmpty()) {
            return UNCHANGED;
        }
        Stream<Topic.Id> topics = missing.stream().map(Spreads.Change::id).distinct();
        Stream<EndEpoch> endings = missing.stream()
                .flatMap(change -> change.terms().map(terms -> new EndEpoch(change.id(), terms.partitions())).stream());
        return EndEpoch.before(SkipOffsets.after(copied, topics, state, moment), endings, state);
    }

    List<Spreads.Change> missing(Topics state) {
        int copied = state.spreads.copiedFrom(home);
        return changes.stream().filter(change -> change.number() > copied).toList();
    }
}
