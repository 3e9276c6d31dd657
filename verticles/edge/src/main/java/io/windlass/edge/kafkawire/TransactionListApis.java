package io.windlass.edge.kafkawire;

import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TransactionCoordinator.TransactionState;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Serves the requests that list and describe transactions. */
final class TransactionListApis<S> {
    private final Desk<S> desk;

    TransactionListApis(Desk<S> desk) {
        this.desk = desk;
    }

    List<WireApi> all() {
        return List.of(
                WireApi.of(ApiKeys.LIST_TRANSACTIONS, 0, 0, Scope.READ, this::list),
                WireApi.of(ApiKeys.DESCRIBE_TRANSACTIONS, 0, 0, Scope.READ, this::describe));
    }

    private static boolean maySee(WireCall call, String name) {
        return call.principal().may(WireAccess.QUEUE, Scope.READ, name);
    }

    private void list(WireCall call) {
        Told<TransactionState> found = new Told<>();
        desk.run(
                desk.broker().transactions().find(call.tenant(), List.of(), found),
                reply -> call.attempt(() -> list(call, reply, found.all())));
    }

    private static void list(WireCall call, Reply reply, List<TransactionState> found) {
        ListTransactionsRequestData asked = call.data(ListTransactionsRequestData.class);
        var states = found.stream()
                .filter(one -> maySee(call, one.transactor().name()) && isWanted(asked, one))
                .map(TransactionListApis::listed)
                .toList();
        call.answer(new ListTransactionsResponseData()
                .setErrorCode(Transactors.error(reply.answer(), true).code())
                .setTransactionStates(states));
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

    private void describe(WireCall call) {
        describe(
                call,
                call.data(DescribeTransactionsRequestData.class)
                        .transactionalIds()
                        .iterator(),
                new DescribeTransactionsResponseData());
    }

    /** Describes the ids one after another. */
    private void describe(WireCall call, Iterator<String> names, DescribeTransactionsResponseData all) {
        if (!names.hasNext()) {
            call.answer(all);
            return;
        }
        String name = names.next();
        var result = new DescribeTransactionsResponseData.TransactionState().setTransactionalId(name);
        Consumer<Errors> goOn = error -> call.attempt(() -> {
            all.transactionStates().add(result.setErrorCode(error.code()));
            describe(call, names, all);
        });
        Told<TransactionState> found = new Told<>();
        desk.run(desk.broker().transactions().find(call.tenant(), List.of(name), found), reply -> {
            if (!maySee(call, name)) {
                goOn.accept(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
            } else if (!reply.isAccepted()) {
                goOn.accept(Transactors.error(reply.answer(), true));
            } else if (found.all().isEmpty()) {
                goOn.accept(Errors.TRANSACTIONAL_ID_NOT_FOUND);
            } else {
                call.attempt(() -> fill(call, found.all().get(0), result, goOn));
            }
        });
    }

    private void fill(
            WireCall call,
            TransactionState state,
            DescribeTransactionsResponseData.TransactionState result,
            Consumer<Errors> then) {
        result.setProducerId(state.transactor().producer())
                .setProducerEpoch((short) state.transactor().epoch())
                .setTransactionState(state.state())
                .setTransactionTimeoutMs(state.timeoutMillis())
                .setTransactionStartTimeMs(state.beganMillis());
        Told<Broker.NamedPartition> lanes = new Told<>();
        desk.run(
                desk.broker()
                        .transactions()
                        .partitions(call.tenant(), state.transactor().producer(), lanes),
                reply -> {
                    for (Broker.NamedPartition lane : lanes.all()) {
                        if (WireAccess.maySee(call.principal(), lane.topic())) {
                            if (result.topics().find(lane.topic()) == null) {
                                result.topics()
                                        .add(new DescribeTransactionsResponseData.TopicData().setTopic(lane.topic()));
                            }
                            result.topics().find(lane.topic()).partitions().add(lane.partition());
                        }
                    }
                    then.accept(Transactors.error(reply.answer(), true));
                });
    }
}
