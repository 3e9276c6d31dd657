package io.windlass.server.it.access;

import static io.windlass.server.it.access.KafkaRequests.needing;

import io.windlass.server.it.access.KafkaRequests.Example;
import java.util.List;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;

/** The requests of transactions among the {@link KafkaRequests}. */
final class KafkaTransactionRequests {
    private static final String NAME = "k-1";

    private KafkaTransactionRequests() {}

    static List<Example> all() {
        var begin = new InitProducerIdRequestData().setTransactionalId(NAME).setTransactionTimeoutMs(1_000);
        var partitions = new AddPartitionsToTxnRequestData().setV3AndBelowTransactionalId(NAME);
        partitions
                .v3AndBelowTopics()
                .add(new AddPartitionsToTxnTopic().setName(NAME).setPartitions(List.of(0)));
        var group = new AddOffsetsToTxnRequestData().setTransactionalId(NAME).setGroupId(NAME);
        var topic = new TxnOffsetCommitRequestTopic()
                .setName(NAME)
                .setPartitions(List.of(new TxnOffsetCommitRequestPartition()));
        var offsets = new TxnOffsetCommitRequestData()
                .setTransactionalId(NAME)
                .setGroupId(NAME)
                .setTopics(List.of(topic));
        var producers =
                new DescribeProducersRequestData.TopicRequest().setName(NAME).setPartitionIndexes(List.of(0));
        var marker = new WriteTxnMarkersRequestData.WritableTxnMarker()
                .setTopics(List.of(new WriteTxnMarkersRequestData.WritableTxnMarkerTopic()
                        .setName(NAME)
                        .setPartitionIndexes(List.of(0))));
        return List.of(
                needing("read", new DescribeProducersRequestData().setTopics(List.of(producers)), 0),
                needing("operate", new WriteTxnMarkersRequestData().setMarkers(List.of(marker)), 1),
                needing("write", begin, 1),
                needing("write", partitions, 1),
                needing("write", group, 1),
                needing("read+write", offsets, 2),
                needing("write", new EndTxnRequestData().setTransactionalId(NAME), 1),
                needing("read", new ListTransactionsRequestData(), 0),
                needing("read", new DescribeTransactionsRequestData().setTransactionalIds(List.of(NAME)), 0));
    }
}
