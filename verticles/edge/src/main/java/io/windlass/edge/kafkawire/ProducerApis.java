package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.AnswerNumbers;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.spi.queue.TransactionCoordinator.Transactor;
import java.util.List;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Gives producers their ids, and begins and ends their transactions. */
record ProducerApis<S>(Desk<S> desk) {
    private static final long RETRY_MILLIS = 250;

    /** The retries outlast the 10 seconds that a full queue keeps an idle id, and end before a client's time-out. */
    private static final int RETRIES_MAX = 60;

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.INIT_PRODUCER_ID, 0, 4, Scope.WRITE, this::init),
                WireApi.of(ApiKeys.ADD_OFFSETS_TO_TXN, 0, 3, Scope.WRITE, this::begin),
                WireApi.of(ApiKeys.END_TXN, 0, 3, Scope.WRITE, this::end));
    }

    private Future<ApiMessage> init(WireCall call, InitProducerIdRequestData asked) {
        if (asked.transactionalId() == null) {
            return desk.submit(desk.broker().numberProducer(call.tenant())).map(answer -> initialized(call, answer));
        }
        Transactor asker = Transactors.of(call, asked.transactionalId(), asked.producerId(), asked.producerEpoch());
        int timeout = asked.transactionTimeoutMs();
        if (timeout <= 0 || timeout > desk.transactionMillisMax()) {
            throw Errors.INVALID_TRANSACTION_TIMEOUT.exception();
        }
        return runWhenRoom(call.session(), desk.broker().transactions().init(asker, timeout), RETRIES_MAX)
                .map(answer -> initialized(call, answer));
    }

    /**
     * Repeats a plan while the queue is full, which slows a burst of new ids to the rate of evictions.
     * It stops when the client has left, because a late success would fence the producer's next connection.
     */
    private Future<Answer> runWhenRoom(WireSession session, Plan<S> plan, int retries) {
        return desk.run(plan).compose(answer -> {
            if (retries == 0 || WireErrors.of(answer) != Errors.KAFKA_STORAGE_ERROR) {
                return Future.succeededFuture(answer);
            }
            return Vertx.currentContext()
                    .owner()
                    .timer(RETRY_MILLIS)
                    .compose(due -> session.isClosed() || session.hasEnded()
                            ? Future.succeededFuture(answer)
                            : runWhenRoom(session, plan, retries - 1));
        });
    }

    private static InitProducerIdResponseData initialized(WireCall call, Answer answer) {

        return new InitProducerIdResponseData()
                .setErrorCode(Transactors.error(answer, call.version() >= 4).code())
                .setProducerId(AnswerNumbers.of(answer, "producer"))
                .setProducerEpoch((short) Math.max(0, AnswerNumbers.of(answer, "epoch")));
    }

    /** Offsets lie with their partitions, so the group adds no log to the transaction. */
    private Future<ApiMessage> begin(WireCall call, AddOffsetsToTxnRequestData asked) {
        Transactor transactor =
                Transactors.of(call, asked.transactionalId(), asked.producerId(), asked.producerEpoch());
        return desk.run(desk.broker().transactions().extend(transactor, List.of(), missing -> {}))
                .map(answer -> new AddOffsetsToTxnResponseData()
                        .setErrorCode(
                                Transactors.error(answer, call.version() >= 2).code()));
    }

    private Future<ApiMessage> end(WireCall call, EndTxnRequestData asked) {
        Transactor transactor =
                Transactors.of(call, asked.transactionalId(), asked.producerId(), asked.producerEpoch());
        return desk.run(desk.broker().transactions().end(transactor, asked.committed()))
                .map(answer -> new EndTxnResponseData()
                        .setErrorCode(
                                Transactors.error(answer, call.version() >= 2).code()));
    }
}
