package io.windlass.edge.kafkawire;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.spi.queue.TransactionCoordinator;
import io.windlass.kernel.spi.queue.TransactionCoordinator.Transactor;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives producers their ids, and begins and ends their transactions. */
final class ProducerApis<S> {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerApis.class);

    private final Desk<S> desk;

    ProducerApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.INIT_PRODUCER_ID, 0, 4, Scope.WRITE, this::init),
                WireApi.of(ApiKeys.ADD_OFFSETS_TO_TXN, 0, 3, Scope.WRITE, this::begin),
                WireApi.of(ApiKeys.END_TXN, 0, 3, Scope.WRITE, this::end));
    }

    private void init(WireCall call) {
        InitProducerIdRequestData asked = call.data(InitProducerIdRequestData.class);
        Consumer<Reply> answer = reply -> call.attempt(() -> call.answer(initialized(call, reply.answer())));
        if (asked.transactionalId() == null) {
            desk.submit(desk.broker().numberProducer(call.tenant()), answer);
            return;
        }
        Transactor asker = Transactors.of(call, asked.transactionalId(), asked.producerId(), asked.producerEpoch());
        int timeout = asked.transactionTimeoutMs();
        if (timeout <= 0 || timeout > TransactionCoordinator.TIMEOUT_MILLIS_MAX) {
            call.refuse(Errors.INVALID_TRANSACTION_TIMEOUT);
        } else {
            desk.run(desk.broker().transactions().init(asker, timeout), answer);
        }
    }

    private static InitProducerIdResponseData initialized(WireCall call, Answer answer) {
        if (answer.equals(FormatFeature.TOO_NEW)) {
            LOG.warn("refused a transactional producer: {}", FormatFeature.TOO_NEW.detail());
        }
        return new InitProducerIdResponseData()
                .setErrorCode(Transactors.error(answer, call.version() >= 4).code())
                .setProducerId(AnswerNumbers.of(answer, "producer"))
                .setProducerEpoch((short) Math.max(0, AnswerNumbers.of(answer, "epoch")));
    }

    /** Offsets lie with their partitions, so the group adds no log to the transaction. */
    private void begin(WireCall call) {
        AddOffsetsToTxnRequestData asked = call.data(AddOffsetsToTxnRequestData.class);
        Transactor transactor =
                Transactors.of(call, asked.transactionalId(), asked.producerId(), asked.producerEpoch());
        desk.run(
                desk.broker().transactions().extend(transactor, List.of(), missing -> {}),
                reply -> call.attempt(() -> call.answer(new AddOffsetsToTxnResponseData()
                        .setErrorCode(Transactors.error(reply.answer(), call.version() >= 2)
                                .code()))));
    }

    private void end(WireCall call) {
        EndTxnRequestData asked = call.data(EndTxnRequestData.class);
        Transactor transactor =
                Transactors.of(call, asked.transactionalId(), asked.producerId(), asked.producerEpoch());
        desk.run(
                desk.broker().transactions().end(transactor, asked.committed()),
                reply -> call.attempt(() -> call.answer(new EndTxnResponseData()
                        .setErrorCode(Transactors.error(reply.answer(), call.version() >= 2)
                                .code()))));
    }
}
