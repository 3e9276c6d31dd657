package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.TopicCatalog.Change;
import io.windlass.kernel.spi.queue.TopicCatalog.Edit;
import io.windlass.kernel.spi.queue.TopicCatalog.Mode;
import io.windlass.kernel.spi.queue.TopicCatalog.TopicState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Serves the requests that create and grow topics. */
final class TopicApis<S> {
    private static final Pattern NAME = Pattern.compile("^[a-zA-Z0-9._-]{1,249}$");
    private static final int PARTITIONS_MAX = 1_000;

    private final Desk<S> desk;
    private final WireNodes nodes;

    TopicApis(Desk<S> desk, WireNodes nodes) {
        this.desk = desk;
        this.nodes = nodes;
    }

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

    private void create(WireCall call) {
        var asked = call.data(CreateTopicsRequestData.class);
        var items = new AdminItems<>(call, List.copyOf(asked.topics()), CreatableTopic::name, asked.validateOnly());
        Replication replication = Replication.of(nodes, call);
        items.run(
                desk,
                topic -> desk.broker().change(call.tenant(), creation(topic, replication), asked.validateOnly()),
                errors -> {
                    List<String> names = items.items().stream()
                            .map(CreatableTopic::name)
                            .filter(TopicApis::isName)
                            .distinct()
                            .toList();
                    // The topics exist even if they cannot be described at the moment.
                    Told<TopicState> found = new Told<>();
                    Runnable answer = () -> {
                        Map<String, TopicState> made =
                                found.all().stream().collect(Collectors.toMap(TopicState::name, one -> one));
                        var results = items.results(
                                errors,
                                (topic, error) -> created(
                                        topic, error, Optional.ofNullable(made.get(topic.name())), replication));
                        call.answer(new CreateTopicsResponseData()
                                .setTopics(new CreateTopicsResponseData.CreatableTopicResultCollection(
                                        results.iterator())));
                    };
                    if (call.version() < 5 || names.isEmpty()) {
                        answer.run();
                    } else {
                        desk.run(desk.broker().topics(call.tenant(), names, found), reply -> call.attempt(answer));
                    }
                });
    }

    private static Change creation(CreatableTopic topic, Replication replication) {
        if (!isName(topic.name())) {
            throw Errors.INVALID_TOPIC_EXCEPTION.exception(
                    "the name of a topic has 1 to 249 letters, digits and . _ -");
        }
        replication.checkFactor(topic.replicationFactor());
        List<Edit> edits = topic.configs().stream()
                .map(one -> Edit.of(one.name(), Optional.ofNullable(one.value())))
                .map(edit -> replication.exceedsMajority(edit)
                        ? Edit.of(edit.name(), Optional.of(replication.majority()))
                        : edit)
                .toList();
        return new Change(topic.name(), Mode.CREATE, Optional.of(checked(partitions(topic))), edits);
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

    private CreateTopicsResponseData.CreatableTopicResult created(
            CreatableTopic topic, ApiError error, Optional<TopicState> made, Replication replication) {
        var result = new CreateTopicsResponseData.CreatableTopicResult()
                .setName(topic.name())
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
        if (error.isFailure()) {
            return result;
        }
        made.ifPresent(state -> result.setTopicId(id(state))
                .setConfigs(ShownConfig.ofTopic(desk.broker(), state).stream()
                        .map(ShownConfig::created)
                        .toList()));
        return result.setNumPartitions(partitions(topic)).setReplicationFactor((short) replication.replicas());
    }

    private void grow(WireCall call) {
        var asked = call.data(CreatePartitionsRequestData.class);
        var items =
                new AdminItems<>(call, List.copyOf(asked.topics()), CreatePartitionsTopic::name, asked.validateOnly());
        Replication replication = Replication.of(nodes, call);
        desk.withTopics(
                call,
                items.items().stream().map(CreatePartitionsTopic::name).toList(),
                there -> items.run(
                        desk,
                        topic -> desk.broker()
                                .change(call.tenant(), growth(topic, there, replication), asked.validateOnly()),
                        errors -> call.answer(new CreatePartitionsResponseData()
                                .setResults(items.results(errors, TopicApis::grown)))));
    }

    private static Change growth(CreatePartitionsTopic topic, Map<String, TopicState> there, Replication replication) {
        TopicState found = there.get(topic.name());
        if (found != null && topic.count() <= found.partitions()) {
            throw Errors.INVALID_PARTITIONS.exception("the topic has " + found.partitions() + " partitions already");
        }
        if (topic.assignments() != null) {
            topic.assignments().forEach(one -> replication.checkAssignment(one.brokerIds()));
        }
        return new Change(topic.name(), Mode.ALTER, Optional.of(checked(topic.count())), List.of());
    }

    private static CreatePartitionsResponseData.CreatePartitionsTopicResult grown(
            CreatePartitionsTopic topic, ApiError error) {
        return new CreatePartitionsResponseData.CreatePartitionsTopicResult()
                .setName(topic.name())
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }
}
