package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Serves the requests that create and delete topics. */
final class TopicApis<S> {
    private static final Pattern NAME = Pattern.compile("^[a-zA-Z0-9._-]{1,249}$");
    private static final int PARTITIONS_MAX = 1_000;

    private final Desk<S> desk;

    TopicApis(Desk<S> desk) {
        this.desk = desk;
    }

    /** Whether {@code name} is a valid topic name. */
    static boolean isName(String name) {
        return name != null && NAME.matcher(name).matches();
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.CREATE_TOPICS, 2, 6, Scope.OPERATE, this::create),
                WireApi.of(ApiKeys.DELETE_TOPICS, 1, 5, Scope.OPERATE, this::delete),
                WireApi.of(ApiKeys.CREATE_PARTITIONS, 0, 3, Scope.OPERATE, this::grow));
    }

    private void create(WireCall call) {
        CreateTopicsRequestData asked = call.data(CreateTopicsRequestData.class);
        List<CreateTopicsRequestData.CreatableTopic> topics = new ArrayList<>(asked.topics());
        List<String> names =
                topics.stream().map(CreateTopicsRequestData.CreatableTopic::name).toList();
        Told<Broker.TopicTerms> there = new Told<>();
        CreateTopicsResponseData.CreatableTopicResultCollection results =
                new CreateTopicsResponseData.CreatableTopicResultCollection();
        BiConsumer<CreateTopicsRequestData.CreatableTopic, Errors> teller =
                (topic, error) ->
                        results.add(
                                new CreateTopicsResponseData.CreatableTopicResult()
                                        .setName(topic.name())
                                        .setErrorCode(error.code())
                                        .setErrorMessage(message(topic, error))
                                        .setNumPartitions(partitions(topic))
                                        .setReplicationFactor((short) 1));
        desk.run(
                desk.broker().topics(call.tenant(), names, there),
                reply ->
                        call.ifAccepted(
                                reply,
                                () ->
                                        each(
                                                call,
                                                topics,
                                                asked.validateOnly(),
                                                topic -> trouble(topic, there.all()),
                                                topic -> intent(call, topic),
                                                teller,
                                                () ->
                                                        call.answer(
                                                                new CreateTopicsResponseData()
                                                                        .setTopics(results)))));
    }

    private static String message(CreateTopicsRequestData.CreatableTopic topic, Errors error) {
        return switch (error) {
            case INVALID_CONFIG -> new TopicConfigs(topic).problem().orElseThrow();
            case INVALID_PARTITIONS -> "a topic has 1 to " + PARTITIONS_MAX + " partitions";
            default -> error.message();
        };
    }

    private static int partitions(CreateTopicsRequestData.CreatableTopic topic) {
        int assigned = topic.assignments().size();
        return assigned > 0 ? assigned : Math.max(1, topic.numPartitions());
    }

    private static Errors trouble(
            CreateTopicsRequestData.CreatableTopic topic, List<Broker.TopicTerms> there) {
        if (!isName(topic.name())) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
        if (topic.numPartitions() == 0 || partitions(topic) > PARTITIONS_MAX) {
            return Errors.INVALID_PARTITIONS;
        }
        if (new TopicConfigs(topic).problem().isPresent()) {
            return Errors.INVALID_CONFIG;
        }
        return find(there, topic.name()).isPresent() ? Errors.TOPIC_ALREADY_EXISTS : Errors.NONE;
    }

    private Verb.Intent<S> intent(WireCall call, CreateTopicsRequestData.CreatableTopic topic) {
        TopicConfigs configs = new TopicConfigs(topic);
        return desk.broker()
                .putTopic(
                        call.tenant(),
                        topic.name(),
                        Optional.of(partitions(topic)),
                        configs.retentionMillis(),
                        configs.retentionBytes());
    }

    private void delete(WireCall call) {
        DeleteTopicsResponseData.DeletableTopicResultCollection results =
                new DeleteTopicsResponseData.DeletableTopicResultCollection();
        each(
                call,
                call.data(DeleteTopicsRequestData.class).topicNames(),
                false,
                name -> Errors.NONE,
                name -> desk.broker().removeTopic(call.tenant(), name),
                (name, error) ->
                        results.add(
                                new DeleteTopicsResponseData.DeletableTopicResult()
                                        .setName(name)
                                        .setErrorCode(error.code())),
                () -> call.answer(new DeleteTopicsResponseData().setResponses(results)));
    }

    private void grow(WireCall call) {
        CreatePartitionsRequestData asked = call.data(CreatePartitionsRequestData.class);
        List<CreatePartitionsRequestData.CreatePartitionsTopic> topics =
                new ArrayList<>(asked.topics());
        Told<Broker.TopicTerms> there = new Told<>();
        List<CreatePartitionsResponseData.CreatePartitionsTopicResult> results = new ArrayList<>();
        List<String> names =
                topics.stream()
                        .map(CreatePartitionsRequestData.CreatePartitionsTopic::name)
                        .toList();
        desk.run(
                desk.broker().topics(call.tenant(), names, there),
                reply ->
                        call.ifAccepted(
                                reply,
                                () ->
                                        each(
                                                call,
                                                topics,
                                                asked.validateOnly(),
                                                topic -> more(topic, there.all()),
                                                topic -> grown(call, topic, there.all()),
                                                (topic, error) -> results.add(grown(topic, error)),
                                                () ->
                                                        call.answer(
                                                                new CreatePartitionsResponseData()
                                                                        .setResults(results)))));
    }

    private static CreatePartitionsResponseData.CreatePartitionsTopicResult grown(
            CreatePartitionsRequestData.CreatePartitionsTopic topic, Errors error) {
        return new CreatePartitionsResponseData.CreatePartitionsTopicResult()
                .setName(topic.name())
                .setErrorCode(error.code());
    }

    private static Errors more(
            CreatePartitionsRequestData.CreatePartitionsTopic topic,
            List<Broker.TopicTerms> there) {
        Optional<Broker.TopicTerms> found = find(there, topic.name());
        if (found.isEmpty()) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        return topic.count() > found.get().partitions() && topic.count() <= PARTITIONS_MAX
                ? Errors.NONE
                : Errors.INVALID_PARTITIONS;
    }

    private Verb.Intent<S> grown(
            WireCall call,
            CreatePartitionsRequestData.CreatePartitionsTopic topic,
            List<Broker.TopicTerms> there) {
        Broker.TopicTerms now = find(there, topic.name()).orElseThrow();
        return desk.broker()
                .putTopic(
                        call.tenant(),
                        topic.name(),
                        Optional.of(topic.count()),
                        Optional.of(now.retentionMillis()),
                        now.retentionBytes());
    }

    private static Optional<Broker.TopicTerms> find(List<Broker.TopicTerms> all, String name) {
        return all.stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /**
     * Submits one command for each topic of the request, in its order.
     *
     * @param isDry whether the client only wants validation
     * @param trouble returns the error of an item that is invalid from the start
     * @param teller receives the outcome of each item
     */
    private <T> void each(
            WireCall call,
            List<T> items,
            boolean isDry,
            Function<T, Errors> trouble,
            Function<T, Verb.Intent<S>> intent,
            BiConsumer<T, Errors> teller,
            Runnable end) {
        List<String> all = RequestNames.topics(call).toList();
        List<String> names = new ArrayList<>();
        List<T> open = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            T item = items.get(i);
            Errors known = trouble.apply(item);
            if (isDry || known != Errors.NONE) {
                teller.accept(item, known);
            } else {
                open.add(item);
                names.add(all.get(i));
            }
        }
        desk.changeAll(
                open.stream().map(intent).toList(),
                replies -> {
                    for (int i = 0; i < replies.size(); i++) {
                        teller.accept(open.get(i), WireErrors.of(replies.get(i).answer()));
                    }
                    call.record(names, replies, end);
                });
    }
}
