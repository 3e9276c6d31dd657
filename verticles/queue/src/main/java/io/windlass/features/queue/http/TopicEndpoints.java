package io.windlass.features.queue.http;

import static io.windlass.kernel.endpoint.Endpoint.Scope.OPERATE;
import static io.windlass.kernel.endpoint.Endpoint.Scope.READ;
import static io.windlass.kernel.endpoint.Endpoint.Scope.WRITE;
import static io.windlass.kernel.record.RecordEndpoint.get;

import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.ConfiguredTopic;
import io.windlass.features.queue.topics.ListTopics;
import io.windlass.features.queue.topics.RemoveTopic;
import io.windlass.features.queue.topics.Sent;
import io.windlass.features.queue.topics.ShowPartitions;
import io.windlass.features.queue.topics.ShowTopic;
import io.windlass.features.queue.topics.TopicPlans;
import io.windlass.kernel.answer.Answer.Success;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.Preconditions;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Field;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.RecordEndpoint;
import io.windlass.kernel.record.RecordRequest;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The HTTP endpoints that manage topics and send and read messages. */
public final class TopicEndpoints {
    /** The field of a send that the header {@code Idempotency-Key} supplies. */
    public static final Field<String> KEY =
            Field.optional("idempotency_key", FieldTypes.name(FieldType.INVALID_FIELD), "click-1");

    private static final String ALL_PATH = "/v1/topics";
    private static final String TOPIC = ALL_PATH + "/{topic}";

    /** Room for a message of 1 MiB with escapes, or for many small ones. */
    private static final int BODY_BYTES_MAX = 4 << 20;

    private TopicEndpoints() {}

    public static List<Endpoint<Topics>> all(Unpacker unpacker, Spreading spread) {
        return List.of(
                change(spread),
                get(802, TOPIC, READ, "Describes a topic").asks(ShowTopic.class, ConfiguredTopic.class),
                get(803, ALL_PATH, READ, "Lists the topics")
                        .reads(ListTopics.class, ListTopics.Page.class, (asked, request) -> asked.plan()),
                remove(),
                get(815, TOPIC + "/partitions", READ, "Lists the start and end offsets of a topic's partitions")
                        .reads(
                                ShowPartitions.class,
                                ShowPartitions.Told.class,
                                (show, request) -> logs -> show.read(logs, spread.in(request))),
                Endpoints.runs(
                        RecordEndpoint.delete(
                                830, TOPIC + "/messages", OPERATE, "Deletes messages, and keeps the topic"),
                        PurgeRequest.class,
                        RecordEndpoint.result(PurgeRequest.Purged.class),
                        (purge, request) -> purge.plan(spread.in(request))),
                send(spread),
                read(unpacker, spread),
                live(unpacker, spread));
    }

    private static Endpoint<Topics> change(Spreading spread) {
        RecordRequest<TopicRequest> form = RecordRequest.of(TopicRequest.class, Endpoint.Method.PUT, TOPIC);
        return new Endpoint<>(
                801,
                Endpoint.Method.PUT,
                TOPIC,
                OPERATE,
                "Creates a topic, or changes the settings that it names",
                Preconditions.withIfMatch(form.fields()),
                Optional.empty(),
                new Verb.Run<>(
                        RecordEndpoint.result(ConfiguredTopic.class),
                        List.of(Success.DONE, Success.CREATED),
                        request -> Read.good(TopicPlans.change(
                                TopicRequest.change(form, request), spread, request.find(Preconditions.IF_MATCH)))));
    }

    private static Endpoint<Topics> remove() {
        RecordRequest<RemoveTopic> form = RecordRequest.of(RemoveTopic.class, Endpoint.Method.DELETE, TOPIC);
        return new Endpoint<>(
                804,
                Endpoint.Method.DELETE,
                TOPIC,
                OPERATE,
                "Deletes a topic with its messages",
                Preconditions.withIfMatch(form.fields()),
                Optional.empty(),
                new Verb.Submit<>(
                        RecordEndpoint.result(Topic.class),
                        request -> Read.good(
                                TopicPlans.remove(form.read(request), request.find(Preconditions.IF_MATCH)))));
    }

    private static Endpoint<Topics> send(Spreading spread) {
        Endpoint<Topics> send = RecordEndpoint.post(805, TOPIC + "/messages", WRITE, "Sends messages")
                .<Topics, SendRequest>serves(
                        SendRequest.class,
                        form -> new Verb.Run<>(Sent.RESULT, request -> SendRequest.read(form, request, spread)))
                .withBody(BODY_BYTES_MAX);
        return send.with(Stream.concat(send.fields().stream(), Stream.of(KEY)).toList(), Optional.of(KEY), send.verb());
    }

    private static Endpoint<Topics> read(Unpacker unpacker, Spreading spread) {
        return RecordEndpoint.get(
                        806,
                        TOPIC + "/partitions/{partition}/messages",
                        READ,
                        "Fetches messages from a partition, with long polling")
                .serves(
                        ReadRequest.class,
                        form -> new Verb.Ask<>(RecordEndpoint.result(Messages.class), request -> {
                            ReadRequest wanted = form.read(request);
                            return Read.good(new Verb.Inquiry<>(
                                    spread.in(request).route(wanted.topic(), wanted.partition()),
                                    new ReadPartition(wanted, unpacker)));
                        }));
    }

    private static Endpoint<Topics> live(Unpacker unpacker, Spreading spread) {
        return RecordEndpoint.get(814, TOPIC + "/live", READ, "Streams the messages of a topic as they arrive")
                .serves(
                        LivePosition.Asked.class,
                        form -> new Verb.Watch<>(
                                List.of(
                                        RecordEndpoint.result(LiveTopic.Begin.class),
                                        RecordEndpoint.result(LiveTopic.Come.class)),
                                request ->
                                        Read.good(new LiveTopic(form.read(request), unpacker, () -> spread.in(request))
                                                .watching())));
    }
}
