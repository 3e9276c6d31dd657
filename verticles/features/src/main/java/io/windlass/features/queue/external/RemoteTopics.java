package io.windlass.features.queue.external;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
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
        String name = change.wanted().id().topic();
        return remote.call(
                kafka -> {
                    int before = kafka.partitions(name);
                    PutTopic wanted =
                            change.over(
                                    kafka.describe(List.of(name)).stream()
                                            .findFirst()
                                            .map(RemoteTopics::retention));
                    int partitions = wanted.partitions().orElse(Math.max(1, before));
                    if (partitions < before) {
                        return new Plan.Done<>(PutTopic.cannotShrink(before));
                    }
                    Topic.Retention retention = wanted.retention();
                    TopicTerms terms =
                            new TopicTerms(
                                    name,
                                    partitions,
                                    retention.millis(),
                                    retention.retentionBytes());
                    kafka.put(terms);
                    Function<Document, Answer> success =
                            before == 0 ? Answer::created : Answer::done;
                    Supplier<Step<Topics>> answer =
                            () -> shown(List.of(terms), found -> success.apply(found.get(0)));
                    Step<Topics> mirror = mirror(terms, wanted.maxDeliveries(), answer);
                    return before == 0 ? forget(name, mirror) : mirror;
                });
    }

    Step<Topics> show(Topic.Id id) {
        return remote.call(
                kafka -> shown(kafka.describe(List.of(id.topic())), RemoteTopics::first));
    }

    Step<Topics> list(ListTopics wanted) {
        return remote.call(
                kafka -> {
                    List<String> names =
                            kafka.names().stream()
                                    .filter(wanted::isAfterCursor)
                                    .sorted()
                                    .limit(wanted.limit() + 1L)
                                    .toList();
                    return shown(kafka.describe(names), wanted::page);
                });
    }

    Step<Topics> remove(Topic.Id id) {
        return Plan.after(
                show(id),
                shown -> {
                    Step<Topics> done = new Plan.Done<>(shown);
                    if (!(shown instanceof Answer.Accepted)) {
                        return done;
                    }
                    return remote.call(
                            kafka -> {
                                kafka.delete(id.topic());
                                return forget(id.topic(), done);
                            });
                });
    }

    Step<Topics> partitions(Topic.Id id) {
        return remote.call(
                kafka -> {
                    List<NamedPartition> lanes =
                            Remote.lanes(id.topic(), kafka.partitions(id.topic()));
                    if (lanes.isEmpty()) {
                        return Remote.refused(QueueRejection.TOPIC_NOT_FOUND);
                    }
                    Map<NamedPartition, Long> starts = kafka.offsets(lanes, Broker.EARLIEST);
                    Map<NamedPartition, Long> ends = kafka.offsets(lanes, Broker.LATEST);
                    Map<Integer, Long> sizes = kafka.sizes(id.topic());
                    List<ShowPartitions.Part> parts = new ArrayList<>();
                    for (NamedPartition lane : lanes) {
                        long bytes = sizes.getOrDefault(lane.partition(), 0L);
                        parts.add(
                                new ShowPartitions.Part(
                                        lane.partition(), starts.get(lane), ends.get(lane), bytes));
                    }
                    return Remote.done(new ShowPartitions.Told(parts));
                });
    }

    /** Brings the mirrors of topics up to date: other programs may have changed them in Kafka. */
    Step<Topics> refresh(List<String> names, Supplier<Step<Topics>> then) {
        return remote.call(kafka -> refresh(names.iterator(), kafka.describe(names), then));
    }

    private Step<Topics> refresh(
            Iterator<String> names, List<TopicTerms> found, Supplier<Step<Topics>> then) {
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
            return new Plan.Done<>(
                    new Malformed(
                            FieldType.INVALID_FIELD,
                            "topics",
                            "groups read topics of up to 1,000 partitions; " + name + " has more"));
        }
        return mirror(terms.get(), Optional.empty(), () -> refresh(names, found, then));
    }

    /** Logs nothing if the mirror is current. */
    private Step<Topics> mirror(
            TopicTerms terms, Optional<Integer> deliveries, Supplier<Step<Topics>> then) {
        PutTopic put =
                new PutTopic(
                        id(terms.name()),
                        Optional.of(terms.partitions()),
                        retention(terms),
                        deliveries);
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

    private Step<Topics> shown(List<TopicTerms> found, Function<List<Topic>, Answer> answer) {
        return logs.lookUp(
                found,
                TopicTerms::name,
                terms -> new Describe(id(terms.name()), terms),
                topics -> new Plan.Done<>(answer.apply(topics)));
    }

    private record Describe(Topic.Id id, TopicTerms terms) implements RowLookup<Topics, Topic> {
        @Override
        public Topic read(Topics rows, Moment now) {
            return new Topic(
                    id,
                    0,
                    new Topic.Terms(terms.partitions(), retention(terms), rows.deliveriesMax(id)));
        }
    }

    private static Answer first(List<Topic> found) {
        return found.isEmpty()
                ? Answer.rejected(QueueRejection.TOPIC_NOT_FOUND)
                : Answer.done(found.get(0));
    }

    private static Topic.Retention retention(TopicTerms terms) {
        return Topic.Retention.of(terms.retentionMillis(), terms.retentionBytes());
    }

    private Topic.Id id(String name) {
        return new Topic.Id(logs.tenant(), name);
    }
}
