package io.windlass.features.queue.topics;

import io.windlass.features.queue.state.Topic;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.record.RecordRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A {@code PUT} of a topic, which keeps the limits of retention that it does not name.
 *
 * @param wanted has the defaults in their place
 */
public record TopicChange(PutTopic wanted, boolean namesHours, boolean namesBytes) {
    public static TopicChange of(RecordRequest<PutTopic> form, Request request) {
        return new TopicChange(
                form.read(request),
                form.names(request, "retention_hours"),
                form.names(request, "retention_bytes"));
    }

    /** The command for a topic with the retention {@code now}; empty if the topic is new. */
    public PutTopic over(Optional<Topic.Retention> now) {
        Topic.Retention named = wanted.retention();
        Topic.Retention kept = now.orElse(named);
        return new PutTopic(
                wanted.id(),
                wanted.partitions(),
                new Topic.Retention(
                        (namesHours ? named : kept).retentionHours(),
                        (namesBytes ? named : kept).retentionBytes()),
                wanted.maxDeliveries());
    }

    /** Reads the topic, then changes it. */
    public Verb.Preparation<Topics> preparation(boolean spreads) {
        List<Topic.Retention> now = new ArrayList<>();
        BoundLookup<Topics> read =
                new FindTopic(wanted.id())
                        .into(
                                found ->
                                        found.ifPresent(
                                                one -> now.add(one.topic().terms().retention())));
        return new Verb.Preparation<>(
                new Verb.Inquiry<>(wanted.id().route(), read),
                () -> TopicPlans.put(over(now.stream().findFirst()), spreads));
    }
}
