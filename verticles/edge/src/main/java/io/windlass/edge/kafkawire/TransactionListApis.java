package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.TransactionCoordinator.TransactionState;
import java.util.List;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Serves the requests that list and describe transactions. */
record TransactionListApis<S>(Desk<S> desk) {

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.LIST_TRANSACTIONS, 0, 0, Scope.READ, this::list),
                WireApi.of(ApiKeys.DESCRIBE_TRANSACTIONS, 0, 0, Scope.READ, this::describe));
    }

    private Future<List<TransactionState>> find(WireCall call, List<String> names) {
        return desk.read(found -> desk.broker().transactions().find(call.tenant(), names, found), Transactors::error);
    }

    private Future<ApiMessage> list(WireCall call, ListTransactionsRequestData asked) {
        return find(call, List.of())
                .map(found -> found.stream()
                        .filter(one -> call.may(Scope.READ, one.transactor().name()) && isWanted(asked, one))
                        .map(TransactionListApis::listed)
                        .toList())
                .map(new ListTransactionsResponseData()::setTransactionStates);
    }

    private static boolean isWanted(ListTransactionsRequestData asked, TransactionState one) {
        return (asked.stateFilters().isEmpty() || asked.stateFilters().contains(one.state()))
                && (asked.producerIdFilters().isEmpty()
                        || asked.producerIdFilters().contains(one.transactor().producer()));
    }

    private static ListTransactionsResponseData.TransactionState listed(TransactionState one) {
        return new ListTransactionsResponseData.TransactionState()
                .setTransactionalId(one.transactor().name())
                .setProducerId(one.transactor().producer())
                .setTransactionState(one.state());
    }

    private Future<ApiMessage> describe(WireCall call, DescribeTransactionsRequestData asked) {
        var data = new DescribeTransactionsResponseData();
        return Desk.inTurn(
                        asked.transactionalIds(),
                        name -> describeOne(call, name).map(data.transactionStates()::add))
                .map(data);
    }

    private Future<DescribeTransactionsResponseData.TransactionState> describeOne(WireCall call, String name) {
        var result = new DescribeTransactionsResponseData.TransactionState().setTransactionalId(name);
        return find(call, List.of(name))
                .compose(found -> {
                    if (!call.may(Scope.READ, name)) {
                        throw Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.exception();
                    }
                    TransactionState state =
                            found.stream().findFirst().orElseThrow(Errors.TRANSACTIONAL_ID_NOT_FOUND::exception);
                    result.setProducerId(state.transactor().producer())
                            .setProducerEpoch((short) state.transactor().epoch())
                            .setTransactionState(state.state())
                            .setTransactionTimeoutMs(state.timeoutMillis())
                            .setTransactionStartTimeMs(state.beganMillis());
                    return desk.<NamedPartition>read(
                            written -> desk.broker()
                                    .transactions()
                                    .partitions(call.tenant(), result.producerId(), written),
                            Transactors::error);
                })
                .map(written -> result.setTopics(byTopic(call, written)))
                .recover(WireErrors.answering(result::setErrorCode));
    }

    private static DescribeTransactionsResponseData.TopicDataCollection byTopic(
            WireCall call, List<NamedPartition> partitions) {
        var topics = new DescribeTransactionsResponseData.TopicDataCollection();
        for (NamedPartition one : partitions) {
            if (call.maySee(one.topic())) {
                if (topics.find(one.topic()) == null) {
                    topics.add(new DescribeTransactionsResponseData.TopicData().setTopic(one.topic()));
                }
                topics.find(one.topic()).partitions().add(one.partition());
            }
        }
        return topics;
    }
}
