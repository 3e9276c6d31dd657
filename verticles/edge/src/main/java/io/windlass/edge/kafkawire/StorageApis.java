package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Serves the requests that delete the oldest messages, and show the sizes of partitions. */
record StorageApis<S>(Desk<S> desk) {
    /** Stands for the files of the queue, whose path is no business of a tenant. */
    private static final String DIRECTORY = "queue";

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.DELETE_RECORDS, 0, 2, Scope.OPERATE, this::delete),
                WireApi.of(ApiKeys.DESCRIBE_LOG_DIRS, 0, 4, Scope.READ, this::describe));
    }

    private Future<ApiMessage> delete(WireCall call, DeleteRecordsRequestData asked) {
        var data = new DeleteRecordsResponseData();
        List<Future<?>> deletions = new ArrayList<>();
        for (var topic : asked.topics()) {
            var results = new DeleteRecordsResponseData.DeleteRecordsTopicResult().setName(topic.name());
            data.topics().add(results);
            for (var part : topic.partitions()) {
                int partition = part.partitionIndex();
                var result = new DeleteRecordsResponseData.DeleteRecordsPartitionResult().setPartitionIndex(partition);
                results.partitions().add(result);
                deletions.add(
                        desk.run(desk.broker().deleteMessages(call.tenant(), topic.name(), partition, part.offset()))
                                .compose(answer -> call.record(topic.name() + "-" + partition, answer))
                                .map(answer -> result.setLowWatermark(AnswerNumbers.of(answer, "start_offset"))
                                        .setErrorCode(WireErrors.of(answer).code())));
            }
        }
        return Future.all(deletions).map(data);
    }

    private Future<ApiMessage> describe(WireCall call, DescribeLogDirsRequestData asked) {
        return desk.<TopicCatalog.Size>read(found -> desk.broker().sizes(call.tenant(), found), WireErrors::of)
                .map(all -> sizes(call, asked, all));
    }

    /** The wanted partitions of which this node has a replica. */
    private DescribeLogDirsResponseData sizes(
            WireCall call, DescribeLogDirsRequestData asked, List<TopicCatalog.Size> all) {
        var wanted = asked.topics();
        WireNodes.Reachable there = desk.reachable(call);
        Map<String, DescribeLogDirsResponseData.DescribeLogDirsTopic> topics = new TreeMap<>();
        for (TopicCatalog.Size size : all) {
            var lane = new Broker.NamedPartition(size.topic(), size.partition());
            boolean isWanted = wanted == null
                    || wanted.findAll(size.topic()).stream()
                            .anyMatch(one -> one.partitions().contains(size.partition()));
            if (isWanted
                    && call.maySee(size.topic())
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
