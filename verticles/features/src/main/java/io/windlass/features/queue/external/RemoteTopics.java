package io.windlass.features.queue.external;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.TopicConfig;
import io.windlass.features.queue.state.Topics;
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
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.Broker.TopicTerms;
import io.windlass.kernel.spi.queue.RemoteBroker.Session;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The topics of a Kafka cluster. Each one in use has a mirror in the logs: a topic without
 * messages, which holds {@code max_deliveries} and to which the progress of groups refers.
 */
record RemoteTopics(Remote remote, Logs logs) {
    Step<Topics> put(TopicChange change) {
        Optional<Answer> fault = change.fault();
        if (fault.isPresent()) {
            return new Plan.Done<>(fault.get());
        }
        return remote.call(kafka -> {
            Optional<ConfiguredTopic> before = kafka
                    .describe(List.of(change.id().topic()))
                    .stream()
                    .findFirst()
                    .map(terms -> topic(change.id(), terms, Topic.Terms.USUAL_DELIVERIES));
            return change.over(before, Plan.Done::new, after -> put(kafka, change, after, before.isEmpty()));
        });
    }

    private Step<Topics> put(Session kafka, TopicChange change, ConfiguredTopic after, boolean isNew) {
        if (after.config().isPresent()) {
            return new Plan.Done<>(new Malformed(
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
        Step<Topics> mirror = mirror(
                terms, change.maxDeliveries(), () -> shown(List.of(terms), found -> success.apply(found.get(0))));
        return isNew ? forget(name, mirror) : mirror;
    }

    Step<Topics> show(Topic.Id id) {
        return remote.call(kafka -> shown(kafka.describe(List.of(id.topic())), RemoteTopics::first));
    }

    Step<Topics> list(ListTopics wanted) {
        return remote.call(kafka -> {
            List<String> names = kafka.names().stream()
                    .filter(wanted::isAfterCursor)
                    .sorted()
                    .limit(wanted.limit() + 1L)
                    .toList();
            return shown(kafka.describe(names), wanted::page);
        });
    }

    Step<Topics> remove(Topic.Id id) {
        return Plan.after(show(id), shown -> {
            Step<Topics> done = new Plan.Done<>(shown);
            if (!(shown instanceof Answer.Accepted)) {
                return done;
            }
            return remote.call(kafka -> {
                kafka.delete(id.topic());
                return forget(id.topic(), done);
            });
        });
    }

    Step<Topics> partitions(Topic.Id id) {
        return remote.call(kafka -> {
            List<NamedPartition> lanes = Remote.lanes(id.topic(), kafka.partitions(id.topic()));
            if (lanes.isEmpty()) {
                return Remote.refused(QueueRejection.TOPIC_NOT_FOUND);
            }
            Map<NamedPartition, Long> starts = kafka.offsets(lanes, Broker.EARLIEST);
            Map<NamedPartition, Long> ends = kafka.offsets(lanes, Broker.LATEST);
            Map<Integer, Long> sizes = kafka.sizes(id.topic());
            List<ShowPartitions.Part> parts = new ArrayList<>();
            for (NamedPartition lane : lanes) {
                long bytes = sizes.getOrDefault(lane.partition(), 0L);
                parts.add(new ShowPartitions.Part(lane.partition(), starts.get(lane), ends.get(lane), bytes));
            }
            return Remote.done(new ShowPartitions.Told(parts));
        });
    }

    /** Brings the mirrors of topics up to date: other programs may have changed them in Kafka. */
    Step<Topics> refresh(List<String> names, Supplier<Step<Topics>> then) {
        return remote.call(kafka -> refresh(names.iterator(), kafka.describe(names), then));
    }

    private Step<Topics> refresh(Iterator<String> names, List<TopicTerms> found, Supplier<Step<Topics>> then) {
        if (!names.hasNext()) {
            return then.get();
        }
        String name = names.next();
        Optional<TopicTerms> terms =
                found.stream().filter(one -> one.name().equals(name)).findFirst();
        if (terms.isEmpty()) {
            return refresh(names, found, then);
        }
        if (terms.get().partitions() > Topic.PARTITIONS_MAX) {
            return new Plan.Done<>(new Malformed(
                    FieldType.INVALID_FIELD,
                    "topics",
                    "groups read topics of up to 1,000 partitions; " + name + " has more"));
        }
        return mirror(terms.get(), Optional.empty(), () -> refresh(names, found, then));
    }

    /** Logs nothing if the mirror is current. */
    private Step<Topics> mirror(TopicTerms terms, Optional<Integer> deliveries, Supplier<Step<Topics>> then) {
        PutTopic put = new PutTopic(id(terms.name()), Optional.of(terms.partitions()), retention(terms), deliveries);
        // A refusal means fewer partitions than before: a broker that is behind tells that.
        return new Plan.Submit<>(
                logs.of(terms.name()),
                put,
                answer -> answer instanceof Unavailable ? new Plan.Done<>(answer) : then.get());
    }

    private Step<Topics> forget(String name, Step<Topics> then) {
        return new Plan.Submit<>(
                logs.of(name),
                new RemoveTopic(id(name)),
                answer -> answer instanceof Unavailable ? new Plan.Done<>(answer) : then);
    }

    private Step<Topics> shown(List<TopicTerms> found, Function<List<ConfiguredTopic>, Answer> answer) {
        return logs.lookUp(
                found,
                TopicTerms::name,
                terms -> new Describe(id(terms.name()), terms),
                topics -> new Plan.Done<>(answer.apply(topics)));
    }

    private record Describe(Topic.Id id, TopicTerms terms) implements RowLookup<Topics, ConfiguredTopic> {
        @Override
        public ConfiguredTopic read(Topics rows, Moment now) {
            return topic(id, terms, rows.deliveriesMax(id));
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
