package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TransactionCoordinator.ProducerState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.WriteTxnMarkersResponse;

/** Serves the requests with which an operator finds and aborts an open transaction. */
record ProducerAdminApis<S>(Desk<S> desk) {
    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.DESCRIBE_PRODUCERS, 0, 0, Scope.READ, this::describe),
                WireApi.of(ApiKeys.WRITE_TXN_MARKERS, 0, 1, Scope.OPERATE, this::abort));
    }

    private Future<ApiMessage> describe(WireCall call, DescribeProducersRequestData asked) {
        var data = new DescribeProducersResponseData();
        Map<Broker.NamedPartition, PartitionResponse> parts = new HashMap<>();
        return desk.topics(
                        call, asked.topics().stream().map(topic -> topic.name()).toList())
                .compose(topics -> {
                    for (var topic : asked.topics()) {
                        var result = new DescribeProducersResponseData.TopicResponse().setName(topic.name());
                        data.topics().add(result);
                        int count = topics.containsKey(topic.name())
                                ? topics.get(topic.name()).partitions()
                                : 0;
                        for (int index : topic.partitionIndexes()) {
                            Errors error =
                                    index >= 0 && index < count ? Errors.NONE : Errors.UNKNOWN_TOPIC_OR_PARTITION;
                            var part = new PartitionResponse()
                                    .setPartitionIndex(index)
                                    .setErrorCode(error.code());
                            result.partitions().add(part);
                            parts.put(new Broker.NamedPartition(topic.name(), index), part);
                        }
                    }
                    return producers(call, List.copyOf(parts.keySet()));
                })
                .map(found -> {
                    found.forEach(one -> parts.get(one.lane()).activeProducers().add(described(one)));
                    return data;
                });
    }

    private static DescribeProducersResponseData.ProducerState described(ProducerState one) {
        return new DescribeProducersResponseData.ProducerState()
                .setProducerId(one.producer())
                .setProducerEpoch(one.epoch())
                .setLastSequence(one.lastNumber())
                .setLastTimestamp(one.lastMillis())
                .setCurrentTxnStartOffset(one.openOffset());
    }

    private Future<ApiMessage> abort(WireCall call, WriteTxnMarkersRequestData asked) {
        if (asked.markers().stream().anyMatch(marker -> marker.transactionResult())) {
            throw Errors.INVALID_REQUEST.exception("only its producer commits a transaction");
        }
        Map<Long, Map<TopicPartition, Errors>> errors = new HashMap<>();
        return Desk.inTurn(
                        asked.markers(),
                        marker -> abortOne(
                                call, marker, errors.computeIfAbsent(marker.producerId(), none -> new HashMap<>())))
                .map(done -> new WriteTxnMarkersResponse(errors).data());
    }

    /** The key was checked for the named partitions, so the transaction must be open in one of them. */
    private Future<Errors> abortOne(
            WireCall call, WriteTxnMarkersRequestData.WritableTxnMarker marker, Map<TopicPartition, Errors> errors) {
        List<Broker.NamedPartition> lanes = new ArrayList<>();
        for (var topic : marker.topics()) {
            topic.partitionIndexes().forEach(index -> lanes.add(new Broker.NamedPartition(topic.name(), index)));
        }
        return producers(call, lanes)
                .compose(found -> {
                    if (found.stream()
                            .noneMatch(one -> one.producer() == marker.producerId() && one.openOffset() >= 0)) {
                        return Future.succeededFuture(Errors.INVALID_TXN_STATE);
                    }
                    return desk.run(desk.broker()
                                    .transactions()
                                    .abort(call.tenant(), marker.producerId(), marker.producerEpoch()))
                            .compose(answer -> call.record("producer " + marker.producerId(), answer))
                            .map(WireErrors::of);
                })
                .onSuccess(error ->
                        lanes.forEach(lane -> errors.put(new TopicPartition(lane.topic(), lane.partition()), error)));
    }

    private Future<List<ProducerState>> producers(WireCall call, List<Broker.NamedPartition> lanes) {
        return desk.read(found -> desk.broker().transactions().producers(call.tenant(), lanes, found), WireErrors::of);
    }
}
