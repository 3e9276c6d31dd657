package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TopicCatalog;
import io.windlass.kernel.spi.queue.TopicCatalog.TopicState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Serves the request that describes topics, with the brokers that lead their partitions. */
record MetadataApis<S>(Desk<S> desk) {

    List<WireApi> all() {
        return List.of(WireApi.of(ApiKeys.METADATA, 0, 12, Scope.READ, this::metadata));
    }

    private Future<ApiMessage> metadata(WireCall call, MetadataRequestData asked) {
        if (asked.topics() == null || (call.version() == 0 && asked.topics().isEmpty())) {
            return find(call, List.of(), List.of());
        }
        if (asked.topics().isEmpty()) {
            return Future.succeededFuture(described(call, List.of(), Set.of()));
        }
        if (asked.topics().stream().anyMatch(MetadataApis::isById)) {
            return desk.visibleTopics(call, List.of()).map(all -> byId(call, asked, all));
        }
        List<String> names =
                asked.topics().stream().map(topic -> topic.name()).distinct().toList();
        return find(call, names, asked.allowAutoTopicCreation() ? names : List.of());
    }

    /** As in Kafka, a request with ids has no names. */
    private ApiMessage byId(WireCall call, MetadataRequestData asked, List<TopicState> all) {
        Set<Uuid> ids =
                asked.topics().stream().map(one -> one.topicId()).collect(Collectors.toCollection(LinkedHashSet::new));
        var data = described(
                call,
                all.stream().filter(topic -> ids.contains(TopicApis.id(topic))).toList(),
                Set.of());
        data.topics().forEach(topic -> ids.remove(topic.topicId()));
        for (Uuid id : ids) {
            data.topics()
                    .add(new MetadataResponseTopic()
                            .setName(call.version() >= 12 ? null : "")
                            .setTopicId(id)
                            .setErrorCode(Errors.UNKNOWN_TOPIC_ID.code()));
        }
        return data;
    }

    /** Describes topics, after it has created the missing ones of {@code creatable} as Kafka does. */
    private Future<ApiMessage> find(WireCall call, List<String> names, List<String> creatable) {
        return desk.visibleTopics(call, names)
                .compose(found -> {
                    Set<String> missing = new LinkedHashSet<>(names);
                    found.forEach(topic -> missing.remove(topic.name()));
                    var created = creatable.stream()
                            .filter(name ->
                                    missing.contains(name) && TopicApis.isName(name) && call.may(Scope.OPERATE, name))
                            .map(name -> create(call, name))
                            .toList();
                    return created.isEmpty()
                            ? Future.succeededFuture(described(call, found, missing))
                            : Future.all(created).compose(done -> find(call, names, List.of()));
                })
                // Clients retry after an answer without brokers. In another they take a missing topic for deleted.
                .recover(WireErrors.answering(code -> new MetadataResponseData()));
    }

    private Future<?> create(WireCall call, String name) {
        var change = new TopicCatalog.Change(name, TopicCatalog.Mode.PUT, Optional.empty(), List.of());
        return desk.run(desk.broker().change(call.tenant(), change, /* isDry= */ false))
                .compose(answer -> call.record(name, answer));
    }

    private MetadataResponseData described(WireCall call, List<TopicState> found, Set<String> missing) {
        WireNodes.Reachable there = desk.reachable(call);
        var data = new MetadataResponseData()
                .setClusterId(desk.nodes().clusterId())
                .setControllerId(there.controller().number());
        for (WireNodes.Node node : there.all()) {
            data.brokers()
                    .add(new MetadataResponseData.MetadataResponseBroker()
                            .setNodeId(node.number())
                            .setHost(node.address().host())
                            .setPort(node.address().port()));
        }
        found.forEach(topic -> data.topics().add(topic(call, topic, there)));
        for (String name : missing) {
            Errors absent = call.maySee(name) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.TOPIC_AUTHORIZATION_FAILED;
            Errors error = TopicApis.isName(name) ? absent : Errors.INVALID_TOPIC_EXCEPTION;
            data.topics().add(new MetadataResponseTopic().setName(name).setErrorCode(error.code()));
        }
        return data;
    }

    private static boolean isById(MetadataRequestData.MetadataRequestTopic topic) {
        return topic.name() == null
                || (topic.name().isEmpty() && !topic.topicId().equals(Uuid.ZERO_UUID));
    }

    private MetadataResponseTopic topic(WireCall call, TopicCatalog.TopicState topic, WireNodes.Reachable there) {
        List<MetadataResponsePartition> partitions = new ArrayList<>();
        for (int partition = 0; partition < topic.partitions(); partition++) {
            WireNodes.Log log =
                    there.log(desk.broker().route(call.tenant(), new Broker.NamedPartition(topic.name(), partition)));
            partitions.add(new MetadataResponsePartition()
                    .setPartitionIndex(partition)
                    .setLeaderId(log.leader().number())
                    .setLeaderEpoch(0)
                    .setReplicaNodes(log.replicas())
                    .setIsrNodes(log.live()));
        }
        return new MetadataResponseTopic()
                .setName(topic.name())
                .setTopicId(TopicApis.id(topic))
                .setPartitions(partitions);
    }
}
