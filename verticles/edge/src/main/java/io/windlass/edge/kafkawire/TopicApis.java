package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.TopicCatalog;
import io.windlass.kernel.spi.queue.TopicCatalog.Change;
import io.windlass.kernel.spi.queue.TopicCatalog.TopicState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Serves the requests that create and grow topics. */
record TopicApis<S>(Desk<S> desk) {
    private static final Pattern NAME = Pattern.compile("^[a-zA-Z0-9._-]{1,249}$");
    private static final int PARTITIONS_MAX = 1_000;

    /** Whether {@code name} is a valid topic name. */
    static boolean isName(String name) {
        return name != null && NAME.matcher(name).matches();
    }

    static Uuid id(TopicState topic) {
        return new Uuid(topic.id().high(), topic.id().low());
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.CREATE_TOPICS, 0, 7, Scope.OPERATE, this::create),
                WireApi.of(ApiKeys.DELETE_TOPICS, 0, 6, Scope.OPERATE, new TopicDeletion<>(desk)::delete),
                WireApi.of(ApiKeys.CREATE_PARTITIONS, 0, 3, Scope.OPERATE, this::grow));
    }

    private Future<ApiMessage> create(WireCall call, CreateTopicsRequestData asked) {
        Replication replication = new Replication(desk.reachable(call));
        return new AdminItems<>(call, asked.topics(), CreatableTopic::name, asked.validateOnly())
                .run(
                        desk,
                        topic ->
                                desk.broker().change(call.tenant(), creation(topic, replication), asked.validateOnly()),
                        (topic, error) -> created(topic, error, replication))
                .map(results -> new CreateTopicsResponseData()
                        .setTopics(new CreateTopicsResponseData.CreatableTopicResultCollection(results.iterator())))
                .compose(data -> call.version() < 5 ? Future.succeededFuture(data) : withSettings(call, data));
    }

    /** Adds the ids and settings of the new topics, which exist even if they cannot be described at the moment. */
    private Future<ApiMessage> withSettings(WireCall call, CreateTopicsResponseData data) {
        var names = data.topics().stream()
                .filter(one -> one.errorCode() == Errors.NONE.code())
                .map(one -> one.name());
        return desk.topics(call, names.toList())
                .recover(WireErrors.answering(code -> Map.of()))
                .map(found -> {
                    found.forEach((name, topic) -> data.topics()
                            .find(name)
                            .setTopicId(id(topic))
                            .setConfigs(ShownConfig.ofTopic(desk.broker(), topic).stream()
                                    .map(ShownConfig::created)
                                    .toList()));
                    return data;
                });
    }

    private static Change creation(CreatableTopic topic, Replication replication) {
        if (!isName(topic.name())) {
            throw Errors.INVALID_TOPIC_EXCEPTION.exception(
                    "the name of a topic has 1 to 249 letters, digits and . _ -");
        }
        replication.checkFactor(topic.replicationFactor());
        List<TopicCatalog.Edit> edits = topic.configs().stream()
                .map(one -> TopicCatalog.Edit.of(one.name(), Optional.ofNullable(one.value())))
                .map(replication::lowered)
                .toList();
        return new Change(topic.name(), TopicCatalog.Mode.CREATE, Optional.of(checked(partitions(topic))), edits);
    }

    private static int partitions(CreatableTopic topic) {
        if (!topic.assignments().isEmpty()) {
            return topic.assignments().size();
        }
        return topic.numPartitions() == -1 ? 1 : topic.numPartitions();
    }

    private static int checked(int partitions) {
        if (partitions < 1 || partitions > PARTITIONS_MAX) {
            throw Errors.INVALID_PARTITIONS.exception("a topic has 1 to " + PARTITIONS_MAX + " partitions");
        }
        return partitions;
    }

    private static CreateTopicsResponseData.CreatableTopicResult created(
            CreatableTopic topic, ApiError error, Replication replication) {
        var result = new CreateTopicsResponseData.CreatableTopicResult()
                .setName(topic.name())
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
        if (error.isFailure()) {
            return result;
        }

        return result.setNumPartitions(partitions(topic)).setReplicationFactor((short) replication.replicas());
    }

    private Future<ApiMessage> grow(WireCall call, CreatePartitionsRequestData asked) {
        var items = new AdminItems<>(call, asked.topics(), CreatePartitionsTopic::name, asked.validateOnly());
        Replication replication = new Replication(desk.reachable(call));
        return desk.topics(
                        call,
                        asked.topics().stream().map(CreatePartitionsTopic::name).toList())
                .compose(there -> items.run(
                        desk,
                        topic -> desk.broker()
                                .change(call.tenant(), growth(topic, there, replication), asked.validateOnly()),
                        TopicApis::grown))
                .map(new CreatePartitionsResponseData()::setResults);
    }

    private static Change growth(CreatePartitionsTopic topic, Map<String, TopicState> there, Replication replication) {
        TopicState found = there.get(topic.name());
        if (found != null && topic.count() <= found.partitions()) {
            throw Errors.INVALID_PARTITIONS.exception("the topic has " + found.partitions() + " partitions already");
        }
        if (topic.assignments() != null) {
            topic.assignments().forEach(one -> replication.checkAssignment(one.brokerIds()));
        }
        return new Change(topic.name(), TopicCatalog.Mode.ALTER, Optional.of(checked(topic.count())), List.of());
    }

    private static CreatePartitionsResponseData.CreatePartitionsTopicResult grown(
            CreatePartitionsTopic topic, ApiError error) {
        return new CreatePartitionsResponseData.CreatePartitionsTopicResult()
                .setName(topic.name())
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }
}
