package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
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
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;

/** Adds partitions and offsets to transactions. */
record TransactionApis<S>(Desk<S> desk) {

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.ADD_PARTITIONS_TO_TXN, 0, 3, Scope.WRITE, this::extend),
                WireApi.of(ApiKeys.TXN_OFFSET_COMMIT, 0, 3, Scope.READ, this::stage));
    }

    private Future<ApiMessage> extend(WireCall call, AddPartitionsToTxnRequestData asked) {
        Transactor transactor = Transactors.of(
                call, asked.v3AndBelowTransactionalId(), asked.v3AndBelowProducerId(), asked.v3AndBelowProducerEpoch());
        List<NamedPartition> partitions = new ArrayList<>();
        for (var topic : asked.v3AndBelowTopics()) {
            topic.partitions().forEach(part -> partitions.add(new NamedPartition(topic.name(), part)));
        }
        if (!partitions.stream().allMatch(one -> call.may(Scope.WRITE, one.topic()))) {
            throw Errors.TOPIC_AUTHORIZATION_FAILED.exception();
        }
        return desk.<NamedPartition>collect(
                        missing -> desk.broker().transactions().extend(transactor, partitions, missing))
                .map(missing -> extended(call, partitions, missing));
    }

    private static ApiMessage extended(
            WireCall call, List<NamedPartition> partitions, Desk.Collected<NamedPartition> missing) {
        Errors error = missing.items().isEmpty()
                ? Transactors.error(missing.answer(), call.version() >= 2)
                : Errors.OPERATION_NOT_ATTEMPTED;
        Map<TopicPartition, Errors> errors = new HashMap<>();
        partitions.forEach(one -> errors.put(new TopicPartition(one.topic(), one.partition()), error));
        missing.items()
                .forEach(one -> errors.put(
                        new TopicPartition(one.topic(), one.partition()), Errors.UNKNOWN_TOPIC_OR_PARTITION));
        var result = AddPartitionsToTxnResponse.resultForTransaction(/* transactionalId= */ "", errors);
        return new AddPartitionsToTxnResponseData().setResultsByTopicV3AndBelow(result.topicResults());
    }

    private Future<ApiMessage> stage(WireCall call, TxnOffsetCommitRequestData asked) {
        Transactor transactor =
                Transactors.of(call, asked.transactionalId(), asked.producerId(), asked.producerEpoch());
        var member =
                new ReaderGroups.MemberId(GroupApis.id(call, asked.groupId()), asked.memberId(), asked.generationId());
        List<ReaderGroups.Committed> offsets = new ArrayList<>();
        for (var topic : asked.topics()) {
            for (var part : topic.partitions()) {
                offsets.add(CommitApis.offset(
                        topic.name(), part.partitionIndex(), part.committedOffset(), part.committedMetadata()));
            }
        }
        return desk.run(desk.broker().transactions().stage(transactor, member, offsets))
                .map(answer -> TxnOffsetCommitRequest.getErrorResponse(asked, Transactors.error(answer)));
    }
}
