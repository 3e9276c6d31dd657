package io.windlass.server.it.queue;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.windlass.base.client.Await;
import io.windlass.server.it.access.KafkaRequests;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;

/** Single requests for the one partition of a new topic, whose answers can be compared between brokers. */
final class WireProgram implements AutoCloseable {
    private final Socket socket;
    private final String topic;
    private final Uuid id;
    private final List<InitProducerIdResponseData> producers = new ArrayList<>();
    private final int[] sequences = new int[2];

    /** Starts the transactional producers 0 and 1. */
    WireProgram(int port, String topic, Uuid id) throws IOException {
        this.socket = new Socket(InetAddress.getLoopbackAddress(), port);
        this.topic = topic;
        this.id = id;
        for (int who = 0; who < sequences.length; who++) {
            accepted(new FindCoordinatorRequestData().setKeyType((byte) 1).setKey(topic + who), 2);
            producers.add((InitProducerIdResponseData) accepted(
                    new InitProducerIdRequestData()
                            .setTransactionalId(topic + who)
                            .setTransactionTimeoutMs(600_000),
                    1));
        }
    }

    /** Sends a batch in the transaction of a producer, or for -1 without one. */
    void produce(int who, SimpleRecord... records) {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, records);
        if (who >= 0) {
            var own = producers.get(who);
            var add = new AddPartitionsToTxnRequestData()
                    .setV3AndBelowTransactionalId(topic + who)
                    .setV3AndBelowProducerId(own.producerId())
                    .setV3AndBelowProducerEpoch(own.producerEpoch());
            add.v3AndBelowTopics()
                    .add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                            .setName(topic)
                            .setPartitions(List.of(0)));
            accepted(add, 3);
            batch = MemoryRecords.withTransactionalRecords(
                    Compression.NONE, own.producerId(), own.producerEpoch(), sequences[who], records);
            sequences[who] += records.length;
        }
        var request = new ProduceRequestData()
                .setAcks((short) -1)
                .setTimeoutMs(30_000)
                .setTransactionalId(who < 0 ? null : topic + who);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(batch))));
        accepted(request, 9);
    }

    /** Ends a transaction, and waits until its marker is at {@code offset}. */
    void end(int who, boolean isCommit, long offset) {
        var own = producers.get(who);
        accepted(
                new EndTxnRequestData()
                        .setTransactionalId(topic + who)
                        .setProducerId(own.producerId())
                        .setProducerEpoch(own.producerEpoch())
                        .setCommitted(isCommit),
                3);
        Await.until(() -> fetch(11, offset, 1, false), found -> found.highWatermark() > offset);
    }

    FetchResponseData.PartitionData fetch(int version, long offset, int bytes, boolean isCommitted) {
        var part = new FetchRequestData.FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(bytes);
        var request = new FetchRequestData()
                .setIsolationLevel((byte) (isCommitted ? 1 : 0))
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(topic)
                        .setTopicId(id)
                        .setPartitions(List.of(part))));
        return ((FetchResponseData) send(request, version).data())
                .responses()
                .get(0)
                .partitions()
                .get(0);
    }

    /** The number of the producer with an id; -1 for none. */
    int who(long producer) {
        return producers.stream().map(one -> one.producerId()).toList().indexOf(producer);
    }

    private ApiMessage accepted(ApiMessage request, int version) {
        return Await.until(
                        () -> send(request, version),
                        answer -> answer.errorCounts().keySet().stream().allMatch(error -> error.code() == 0))
                .data();
    }

    private AbstractResponse send(ApiMessage request, int version) {
        return assertDoesNotThrow(() -> KafkaRequests.send(socket, request, version));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
