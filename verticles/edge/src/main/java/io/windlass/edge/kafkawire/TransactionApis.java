package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.spi.queue.TransactionCoordinator.Transactor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;

/** Adds partitions and offsets to transactions. */
final class TransactionApis<S> {
    private final Desk<S> desk;

    TransactionApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.ADD_PARTITIONS_TO_TXN, 0, 3, Scope.WRITE, this::extend),
                WireApi.of(ApiKeys.TXN_OFFSET_COMMIT, 0, 3, Scope.READ, this::stage));
    }

    private void extend(WireCall call) {
        AddPartitionsToTxnRequestData asked = call.data(AddPartitionsToTxnRequestData.class);
        Transactor transactor = Transactors.of(
                call, asked.v3AndBelowTransactionalId(), asked.v3AndBelowProducerId(), asked.v3AndBelowProducerEpoch());
        List<Broker.NamedPartition> lanes = new ArrayList<>();
        asked.v3AndBelowTopics()
                .forEach(topic ->
                        topic.partitions().forEach(part -> lanes.add(new Broker.NamedPartition(topic.name(), part))));
        if (!lanes.stream().allMatch(lane -> call.principal().may(WireAccess.QUEUE, Scope.WRITE, lane.topic()))) {
            call.refuse(Errors.TOPIC_AUTHORIZATION_FAILED);
            return;
        }
        Told<Broker.NamedPartition> missing = new Told<>();
        desk.run(
                desk.broker().transactions().extend(transactor, lanes, missing),
                reply -> call.attempt(() -> answer(call, reply, lanes, missing.all())));
    }

    private static void answer(
            WireCall call, Reply reply, List<Broker.NamedPartition> lanes, List<Broker.NamedPartition> missing) {
        Errors error = missing.isEmpty()
                ? Transactors.error(reply.answer(), call.version() >= 2)
                : Errors.OPERATION_NOT_ATTEMPTED;
        var result = AddPartitionsToTxnResponse.resultForTransaction("", errors(lanes, missing, error));
        call.answer(new AddPartitionsToTxnResponseData().setResultsByTopicV3AndBelow(result.topicResults()));
    }

    /** The error of each partition; those that exist get {@code error}. */
    private static Map<TopicPartition, Errors> errors(
            List<Broker.NamedPartition> lanes, List<Broker.NamedPartition> missing, Errors error) {
        Map<TopicPartition, Errors> errors = new HashMap<>();
        lanes.forEach(lane -> errors.put(new TopicPartition(lane.topic(), lane.partition()), error));
        missing.forEach(lane ->
                errors.put(new TopicPartition(lane.topic(), lane.partition()), Errors.UNKNOWN_TOPIC_OR_PARTITION));
        return errors;
    }

    private void stage(WireCall call) {
        TxnOffsetCommitRequestData asked = call.data(TxnOffsetCommitRequestData.class);
        Transactor transactor =
                Transactors.of(call, asked.transactionalId(), asked.producerId(), asked.producerEpoch());
        ReaderGroups.MemberId member = new ReaderGroups.MemberId(
                new ReaderGroups.GroupId(call.tenant(), GroupApis.name(asked.groupId())),
                asked.memberId(),
                asked.generationId());
        List<ReaderGroups.Committed> offsets = new ArrayList<>();
        for (var topic : asked.topics()) {
            for (var part : topic.partitions()) {
                offsets.add(new ReaderGroups.Committed(
                        new Broker.NamedPartition(topic.name(), part.partitionIndex()),
                        part.committedOffset(),
                        part.committedMetadata() == null ? "" : part.committedMetadata()));
            }
        }
        List<Broker.NamedPartition> lanes =
                offsets.stream().map(ReaderGroups.Committed::lane).toList();
        desk.run(
                desk.broker().transactions().stage(transactor, member, offsets),
                reply -> call.attempt(() -> call.answer(new TxnOffsetCommitResponse(
                                0, errors(lanes, List.of(), Transactors.error(reply.answer(), false)))
                        .data())));
    }
}
