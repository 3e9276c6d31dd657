package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Serves the requests that locate the broker for a partition or group: the leader, or any other
 * node.
 */
final class ClusterApis<S> {

    private final Desk<S> desk;
    private final WireNodes nodes;

    ClusterApis(Desk<S> desk, WireNodes nodes) {
        this.desk = desk;
        this.nodes = nodes;
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.METADATA, 0, 12, Scope.READ, this::metadata),
                WireApi.of(ApiKeys.FIND_COORDINATOR, 0, 4, Scope.READ, this::coordinator),
                WireApi.of(ApiKeys.DESCRIBE_CLUSTER, 0, 1, Scope.READ, this::cluster));
    }

    private WireNodes.Reachable nodes(WireCall call) {
        return nodes.from(call.session().reached());
    }

    private void metadata(WireCall call) {
        MetadataRequestData asked = call.data(MetadataRequestData.class);
        boolean isAll =
                asked.topics() == null || (call.version() == 0 && asked.topics().isEmpty());
        if (!isAll && asked.topics().stream().anyMatch(ClusterApis::isById)) {
            findById(call, asked.topics());
            return;
        }
        List<String> names = isAll
                ? List.of()
                : asked.topics().stream()
                        .map(MetadataRequestData.MetadataRequestTopic::name)
                        .distinct()
                        .toList();
        if (!isAll && names.isEmpty()) {
            call.answer(metadata(call, List.of(), Set.of()));
            return;
        }
        find(call, names, asked.allowAutoTopicCreation());
    }

    private static boolean isById(MetadataRequestData.MetadataRequestTopic topic) {
        return topic.name() == null
                || (topic.name().isEmpty() && !topic.topicId().equals(Uuid.ZERO_UUID));
    }

    /** As in Kafka, a request with ids has no names. */
    private void findById(WireCall call, List<MetadataRequestData.MetadataRequestTopic> asked) {
        Told<TopicCatalog.TopicState> found = new Told<>();
        Runnable answer = () -> {
            Set<Uuid> ids =
                    asked.stream().map(one -> one.topicId()).collect(Collectors.toCollection(LinkedHashSet::new));
            List<TopicCatalog.TopicState> shown = new ArrayList<>();
            for (TopicCatalog.TopicState topic : found.all()) {
                if (WireAccess.maySee(call.principal(), topic.name()) && ids.remove(TopicApis.id(topic))) {
                    shown.add(topic);
                }
            }
            MetadataResponseData data = metadata(call, shown, Set.of());
            for (Uuid id : ids) {
                data.topics()
                        .add(new MetadataResponseTopic()
                                .setName(call.version() >= 12 ? null : "")
                                .setTopicId(id)
                                .setErrorCode(Errors.UNKNOWN_TOPIC_ID.code()));
            }
            call.answer(data);
        };
        desk.run(desk.broker().topics(call.tenant(), List.of(), found), reply -> call.ifAccepted(reply, answer));
    }

    private void find(WireCall call, List<String> names, boolean makes) {
        Told<TopicCatalog.TopicState> found = new Told<>();
        desk.run(desk.broker().topics(call.tenant(), names, found), reply -> {
            Set<String> missing = new LinkedHashSet<>(names);
            List<TopicCatalog.TopicState> shown = found.all().stream()
                    .filter(topic -> WireAccess.maySee(call.principal(), topic.name()))
                    .toList();
            shown.forEach(topic -> missing.remove(topic.name()));
            List<String> made = missing.stream()
                    .filter(name -> makes
                            && TopicApis.isName(name)
                            && call.principal().may(WireAccess.QUEUE, Scope.OPERATE, name))
                    .toList();
            if (!reply.isAccepted()) {
                // Clients retry after an answer without brokers. They would treat a topic
                // that is missing from an ordinary answer as deleted.
                call.attempt(() -> call.answer(new MetadataResponseData()));
            } else if (!made.isEmpty()) {
                call.attempt(() -> make(call, names, made));
            } else {
                call.attempt(() -> call.answer(metadata(call, shown, missing)));
            }
        });
    }

    /** Creates the topics that a client writes to, as Kafka's automatic creation does. */
    private void make(WireCall call, List<String> names, List<String> missing) {
        desk.runAll(
                missing.stream()
                        .map(name -> new TopicCatalog.Change(name, TopicCatalog.Mode.PUT, Optional.empty(), List.of()))
                        .map(change -> desk.broker().change(call.tenant(), change, false))
                        .toList(),
                replies -> call.record(missing, replies, () -> find(call, names, false)));
    }

    private MetadataResponseData metadata(WireCall call, List<TopicCatalog.TopicState> found, Set<String> missing) {
        MetadataResponseData.MetadataResponseBrokerCollection brokers =
                new MetadataResponseData.MetadataResponseBrokerCollection();
        WireNodes.Reachable there = nodes(call);
        there.all()
                .forEach(node -> brokers.add(new MetadataResponseData.MetadataResponseBroker()
                        .setNodeId(node.number())
                        .setHost(node.address().host())
                        .setPort(node.address().port())));
        MetadataResponseData.MetadataResponseTopicCollection topics =
                new MetadataResponseData.MetadataResponseTopicCollection();
        found.forEach(topic -> topics.add(topic(call, topic, there)));
        for (String name : missing) {
            Errors absent = WireAccess.maySee(call.principal(), name)
                    ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                    : Errors.TOPIC_AUTHORIZATION_FAILED;
            Errors error = TopicApis.isName(name) ? absent : Errors.INVALID_TOPIC_EXCEPTION;
            topics.add(new MetadataResponseTopic().setName(name).setErrorCode(error.code()));
        }
        return new MetadataResponseData()
                .setBrokers(brokers)
                .setClusterId(nodes.clusterId())
                .setControllerId(there.controller().number())
                .setTopics(topics);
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

    /** A group and a transactional id of the same name have the same coordinator. */
    private void coordinator(WireCall call) {
        WireNodes.Reachable there = nodes(call);
        List<FindCoordinatorResponseData.Coordinator> all = RequestNames.groups(call)
                .map(key -> {
                    WireNodes.Node leader =
                            there.log(desk.broker().route(call.tenant(), key)).leader();
                    return new FindCoordinatorResponseData.Coordinator()
                            .setKey(key)
                            .setNodeId(leader.number())
                            .setHost(leader.address().host())
                            .setPort(leader.address().port());
                })
                .toList();
        FindCoordinatorResponseData answer = new FindCoordinatorResponseData();
        call.answer(
                call.version() >= 4
                        ? answer.setCoordinators(all)
                        : answer.setNodeId(all.get(0).nodeId())
                                .setHost(all.get(0).host())
                                .setPort(all.get(0).port()));
    }

    private void cluster(WireCall call) {
        DescribeClusterResponseData.DescribeClusterBrokerCollection brokers =
                new DescribeClusterResponseData.DescribeClusterBrokerCollection();
        WireNodes.Reachable there = nodes(call);
        there.all()
                .forEach(node -> brokers.add(new DescribeClusterResponseData.DescribeClusterBroker()
                        .setBrokerId(node.number())
                        .setHost(node.address().host())
                        .setPort(node.address().port())));
        call.answer(new DescribeClusterResponseData()
                .setClusterId(nodes.clusterId())
                .setControllerId(there.controller().number())
                .setBrokers(brokers));
    }
}
