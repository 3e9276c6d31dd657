package io.windlass.edge.kafkawire;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Serves the requests that delete the oldest messages, and show the sizes of partitions. */
record StorageApis<S>(Desk<S> desk, WireNodes nodes) {
    /** Stands for the files of the queue, whose path is no business of a tenant. */
    private static final String DIRECTORY = "queue";

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.DELETE_RECORDS, 0, 2, Scope.OPERATE, this::delete),
                WireApi.of(ApiKeys.DESCRIBE_LOG_DIRS, 0, 4, Scope.READ, this::sizes));
    }

    private void delete(WireCall call) {
        var asked = call.data(DeleteRecordsRequestData.class);
        List<Plan<S>> plans = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (var topic : asked.topics()) {
            for (var part : topic.partitions()) {
                plans.add(desk.broker()
                        .deleteMessages(call.tenant(), topic.name(), part.partitionIndex(), part.offset()));
                names.add(topic.name() + "-" + part.partitionIndex());
            }
        }
        desk.runAll(
                plans, replies -> call.record(names, replies, () -> call.answer(deleted(asked, replies.iterator()))));
    }

    private static DeleteRecordsResponseData deleted(DeleteRecordsRequestData asked, Iterator<Reply> replies) {
        var data = new DeleteRecordsResponseData();
        for (var topic : asked.topics()) {
            var result = new DeleteRecordsResponseData.DeleteRecordsTopicResult().setName(topic.name());
            for (var part : topic.partitions()) {
                Answer answer = replies.next().answer();
                result.partitions()
                        .add(new DeleteRecordsResponseData.DeleteRecordsPartitionResult()
                                .setPartitionIndex(part.partitionIndex())
                                .setLowWatermark(AnswerNumbers.of(answer, "start_offset"))
                                .setErrorCode(WireErrors.of(answer).code()));
            }
            data.topics().add(result);
        }
        return data;
    }

    private void sizes(WireCall call) {
        Told<TopicCatalog.Size> found = new Told<>();
        desk.run(
                desk.broker().sizes(call.tenant(), found),
                reply -> call.ifAccepted(reply, () -> call.answer(sizes(call, found.all()))));
    }

    /** The wanted partitions of which this node has a replica. */
    private DescribeLogDirsResponseData sizes(WireCall call, List<TopicCatalog.Size> all) {
        var wanted = call.data(DescribeLogDirsRequestData.class).topics();
        WireNodes.Reachable there = nodes.from(call.session().reached());
        Map<String, DescribeLogDirsResponseData.DescribeLogDirsTopic> topics = new TreeMap<>();
        for (TopicCatalog.Size size : all) {
            var lane = new Broker.NamedPartition(size.topic(), size.partition());
            boolean isWanted = wanted == null
                    || wanted.findAll(size.topic()).stream()
                            .anyMatch(one -> one.partitions().contains(size.partition()));
            if (isWanted
                    && WireAccess.maySee(call.principal(), size.topic())
                    && there.log(desk.broker().route(call.tenant(), lane))
                            .replicas()
                            .contains(there.self().number())) {
                topics.computeIfAbsent(
                                size.topic(),
                                name -> new DescribeLogDirsResponseData.DescribeLogDirsTopic().setName(name))
                        .partitions()
                        .add(new DescribeLogDirsResponseData.DescribeLogDirsPartition()
                                .setPartitionIndex(size.partition())
                                .setPartitionSize(size.bytes()));
            }
        }
        var result = new DescribeLogDirsResponseData.DescribeLogDirsResult()
                .setLogDir(DIRECTORY)
                .setTopics(List.copyOf(topics.values()));
        return new DescribeLogDirsResponseData().setResults(List.of(result));
    }
}
