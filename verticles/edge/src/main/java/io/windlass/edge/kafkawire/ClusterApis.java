package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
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
    private static final String CLUSTER = "windlass";

    private final Desk<S> desk;
    private final WireNodes nodes;

    ClusterApis(Desk<S> desk, WireNodes nodes) {
        this.desk = desk;
        this.nodes = nodes;
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.METADATA, 0, 9, Scope.READ, this::metadata),
                WireApi.of(ApiKeys.FIND_COORDINATOR, 0, 3, Scope.READ, this::coordinator),
                WireApi.of(ApiKeys.DESCRIBE_CLUSTER, 0, 0, Scope.READ, this::cluster));
    }

    private WireNodes.Reachable nodes(WireCall call) {
        return nodes.from(call.session().reached());
    }

    private void metadata(WireCall call) {
        MetadataRequestData asked = call.data(MetadataRequestData.class);
        boolean isAll = asked.topics() == null || (call.version() == 0 && asked.topics().isEmpty());
        List<String> names =
                isAll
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

    private void find(WireCall call, List<String> names, boolean makes) {
        Told<TopicCatalog.TopicState> found = new Told<>();
        desk.run(
                desk.broker().topics(call.tenant(), names, found),
                reply -> {
                    Set<String> missing = new LinkedHashSet<>(names);
                    List<TopicCatalog.TopicState> shown =
                            found.all().stream()
                                    .filter(
                                            topic ->
                                                    WireAccess.maySee(
                                                            call.principal(), topic.name()))
                                    .toList();
                    shown.forEach(topic -> missing.remove(topic.name()));
                    List<String> made =
                            missing.stream()
                                    .filter(
                                            name ->
                                                    makes
                                                            && TopicApis.isName(name)
                                                            && call.principal()
                                                                    .may(
                                                                            WireAccess.QUEUE,
                                                                            Scope.OPERATE,
                                                                            name))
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
                        .map(
                                name ->
                                        new TopicCatalog.Change(
                                                name,
                                                TopicCatalog.Mode.PUT,
                                                Optional.empty(),
                                                List.of()))
                        .map(change -> desk.broker().change(call.tenant(), change, false))
                        .toList(),
                replies -> call.record(missing, replies, () -> find(call, names, false)));
    }

    private MetadataResponseData metadata(
            WireCall call, List<TopicCatalog.TopicState> found, Set<String> missing) {
        MetadataResponseData.MetadataResponseBrokerCollection brokers =
                new MetadataResponseData.MetadataResponseBrokerCollection();
        WireNodes.Reachable there = nodes(call);
        there.all()
                .forEach(
                        node ->
                                brokers.add(
                                        new MetadataResponseData.MetadataResponseBroker()
                                                .setNodeId(node.number())
                                                .setHost(node.address().host())
                                                .setPort(node.address().port())));
        MetadataResponseData.MetadataResponseTopicCollection topics =
                new MetadataResponseData.MetadataResponseTopicCollection();
        found.forEach(topic -> topics.add(topic(call, topic, there)));
        for (String name : missing) {
            Errors absent =
                    WireAccess.maySee(call.principal(), name)
                            ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                            : Errors.TOPIC_AUTHORIZATION_FAILED;
            Errors error = TopicApis.isName(name) ? absent : Errors.INVALID_TOPIC_EXCEPTION;
            topics.add(new MetadataResponseTopic().setName(name).setErrorCode(error.code()));
        }
        return new MetadataResponseData()
                .setBrokers(brokers)
                .setClusterId(CLUSTER)
                .setControllerId(there.controller().number())
                .setTopics(topics);
    }

    private MetadataResponseTopic topic(
            WireCall call, TopicCatalog.TopicState topic, WireNodes.Reachable there) {
        List<MetadataResponsePartition> partitions = new ArrayList<>();
        for (int partition = 0; partition < topic.partitions(); partition++) {
            WireNodes.Log log =
                    there.log(
                            desk.broker()
                                    .route(
                                            call.tenant(),
                                            new Broker.NamedPartition(topic.name(), partition)));
            partitions.add(
                    new MetadataResponsePartition()
                            .setPartitionIndex(partition)
                            .setLeaderId(log.leader().number())
                            .setLeaderEpoch(0)
                            .setReplicaNodes(log.replicas())
                            .setIsrNodes(log.live()));
        }
        return new MetadataResponseTopic().setName(topic.name()).setPartitions(partitions);
    }

    private void coordinator(WireCall call) {
        String group = call.data(FindCoordinatorRequestData.class).key();
        WireNodes.Node leader = nodes(call).log(desk.broker().route(call.tenant(), group)).leader();
        call.answer(
                new FindCoordinatorResponseData()
                        .setNodeId(leader.number())
                        .setHost(leader.address().host())
                        .setPort(leader.address().port()));
    }

    private void cluster(WireCall call) {
        DescribeClusterResponseData.DescribeClusterBrokerCollection brokers =
                new DescribeClusterResponseData.DescribeClusterBrokerCollection();
        WireNodes.Reachable there = nodes(call);
        there.all()
                .forEach(
                        node ->
                                brokers.add(
                                        new DescribeClusterResponseData.DescribeClusterBroker()
                                                .setBrokerId(node.number())
                                                .setHost(node.address().host())
                                                .setPort(node.address().port())));
        call.answer(
                new DescribeClusterResponseData()
                        .setClusterId(CLUSTER)
                        .setControllerId(there.controller().number())
                        .setBrokers(brokers));
    }
}
