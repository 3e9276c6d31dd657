package io.windlass.features.queue.external;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.topics.ConfiguredTopic;
import io.windlass.features.queue.topics.ListTopics;
import io.windlass.features.queue.topics.PutTopic;
import io.windlass.features.queue.topics.RemoveTopic;
import io.windlass.features.queue.topics.ShowPartitions;
import io.windlass.features.queue.topics.TopicChange;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.Broker.TopicTerms;
import io.windlass.kernel.spi.queue.RemoteBroker.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The topics of a Kafka cluster. Each one in use has a mirror in the logs: a topic without
 * messages, which holds {@code max_deliveries} and to which the progress of groups refers.
 */
record RemoteTopics(Remote remote, Logs logs) {
    Step<Topics, Answer> put(TopicChange change) {
        Optional<Answer> fault = change.fault();
        if (fault.isPresent()) {
            return Plan.done(fault.get());
        }
        return remote.call(kafka -> {
            Optional<ConfiguredTopic> before = kafka
                    .describe(List.of(change.id().topic()))
                    .stream()
                    .findFirst()
                    .map(terms -> topic(change.id(), terms, Topic.Terms.USUAL_DELIVERIES));
            return change.over(before, Plan::done, after -> put(kafka, change, after, before.isEmpty()));
        });
    }

    private Step<Topics, Answer> put(Session kafka, TopicChange change, ConfiguredTopic after, boolean isNew) {
        if (after.config().isPresent()) {
            return Plan.done(new Malformed(
                    FieldType.INVALID_FIELD, "config", "with queue.backend=kafka, set config with Kafka's own tools"));
        }
        String name = change.id().topic();
        Topic.Terms wanted = after.topic().terms();
        TopicTerms terms = new TopicTerms(
                name,
                wanted.partitions(),
                wanted.retention().millis(),
                wanted.retention().retentionBytes());
        kafka.put(terms);
        Function<Document, Answer> success = isNew ? Answer::created : Answer::done;
        Step<Topics, Answer> mirror = mirror(terms, change.maxDeliveries())
                .then(() -> shown(List.of(terms), found -> success.apply(found.get(0))));
        return isNew ? forget(name).then(() -> mirror) : mirror;
    }

    Step<Topics, Answer> show(Topic.Id id) {
        return remote.call(kafka -> shown(kafka.describe(List.of(id.topic())), RemoteTopics::first));
    }

    Step<Topics, Answer> list(ListTopics wanted) {
        return remote.call(kafka -> {
            List<String> names = kafka.names().stream()
                    .filter(wanted::isAfterCursor)
                    .sorted()
                    .limit(wanted.limit() + 1L)
                    .toList();
            return shown(kafka.describe(names), wanted::page);
        });
    }

    Step<Topics, Answer> remove(Topic.Id id) {
        return show(id).then(shown -> remote.call(kafka -> {
            kafka.delete(id.topic());
            return forget(id.topic()).map(forgotten -> shown);
        }));
    }

    Step<Topics, Answer> partitions(Topic.Id id) {
        return remote.call(kafka -> {
            List<NamedPartition> lanes = Remote.lanes(id.topic(), kafka.partitions(id.topic()));
            if (lanes.isEmpty()) {
                return Plan.refuse(QueueRejection.TOPIC_NOT_FOUND);
            }
            Map<NamedPartition, Long> starts = kafka.offsets(lanes, Broker.EARLIEST);
            Map<NamedPartition, Long> ends = kafka.offsets(lanes, Broker.LATEST);
            Map<Integer, Long> sizes = kafka.sizes(id.topic());
            List<ShowPartitions.Part> parts = new ArrayList<>();
            for (NamedPartition lane : lanes) {
                long bytes = sizes.getOrDefault(lane.partition(), 0L);
                parts.add(new ShowPartitions.Part(lane.partition(), starts.get(lane), ends.get(lane), bytes, 0));
            }
            return Remote.done(new ShowPartitions.Told(parts));
        });
    }

    /** Brings the mirrors of topics up to date: other programs may have changed them in Kafka. */
    Step<Topics, List<Answer>> refresh(List<String> names) {
        return remote.call(kafka -> Plan.each(kafka.describe(names), this::refresh));
    }

    private Step<Topics, Answer> refresh(TopicTerms terms) {
        if (terms.partitions() > Topic.PARTITIONS_MAX) {
            return Plan.done(new Malformed(
                    FieldType.INVALID_FIELD,
                    "topics",
                    "groups read topics of up to 1,000 partitions; " + terms.name() + " has more"));
        }
        return mirror(terms, Optional.empty());
    }

    /** Logs nothing if the mirror is current. */
    private Step<Topics, Answer> mirror(TopicTerms terms, Optional<Integer> deliveries) {
        PutTopic put = new PutTopic(id(terms.name()), Optional.of(terms.partitions()), retention(terms), deliveries);
        // A refusal means fewer partitions than before: a broker that is behind tells that.
        return offer(terms.name(), put);
    }

    private Step<Topics, Answer> forget(String name) {
        return offer(name, new RemoveTopic(id(name)));
    }

    /** Submits a command that the topic's home may reject. */
    private Step<Topics, Answer> offer(String name, Command<Topics> command) {
        return Plan.submit(Route.at(logs.of(name)), command)
                .recover(why -> Plan.done(why instanceof Unavailable ? why : Plan.OK));
    }

    private Step<Topics, Answer> shown(List<TopicTerms> found, Function<List<ConfiguredTopic>, Answer> answer) {
        return logs.lookUp(found, TopicTerms::name, terms -> new Describe(id(terms.name()), terms))
                .map(topics -> answer.apply(topics));
    }

    private record Describe(Topic.Id id, TopicTerms terms) implements RowLookup<Topics, ConfiguredTopic> {
        @Override
        public ConfiguredTopic read(Topics rows, Moment now) {
            return topic(id, terms, rows.deliveries.limit(id));
        }
    }

    private static ConfiguredTopic topic(Topic.Id id, TopicTerms terms, int deliveries) {
        return ConfiguredTopic.of(
                new Topic(id, 0, new Topic.Terms(terms.partitions(), retention(terms), deliveries)), TopicConfig.NONE);
    }

    private static Answer first(List<ConfiguredTopic> found) {
        return found.isEmpty() ? Answer.rejected(QueueRejection.TOPIC_NOT_FOUND) : Answer.done(found.get(0));
    }

    private static Topic.Retention retention(TopicTerms terms) {
        return Topic.Retention.of(terms.retentionMillis(), terms.retentionBytes());
    }

    private Topic.Id id(String name) {
        return new Topic.Id(logs.tenant(), name);
    }
}
