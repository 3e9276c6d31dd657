package io.windlass.edge.kafkawire;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Endpoint.Scope;
import io.windlass.kernel.spi.queue.TransactionCoordinator.Transactor;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.protocol.Errors;

/** The parts that all requests of transactional producers share. */
final class Transactors {
    private static final int NAME_CHARS_MAX = 1_000;

    private Transactors() {}

    /** The transactional id of a request, if it is valid and the caller may use it. */
    static Transactor of(WireCall call, String name, long producer, int epoch) {
        if (name.isEmpty() || name.length() > NAME_CHARS_MAX) {
            throw new InvalidRequestException("a transactional id has 1 to 1,000 characters");
        }
        if (!call.may(Scope.WRITE, name)) {
            throw new TransactionalIdAuthorizationException("the key may not use this id");
        }
        return new Transactor(call.tenant(), name, producer, epoch);
    }

    /**
     * The error of a transaction's coordinator. Every request may be repeated, and older clients give up on a time-out.
     */
    static Errors error(Answer answer) {
        Errors error = WireErrors.ofGroup(answer);
        return error == Errors.REQUEST_TIMED_OUT ? Errors.COORDINATOR_NOT_AVAILABLE : error;
    }

    /** The same for a request of which some versions have {@link Errors#PRODUCER_FENCED}. */
    static Errors error(Answer answer, boolean knowsFenced) {
        Errors error = error(answer);
        return error == Errors.INVALID_PRODUCER_EPOCH && knowsFenced ? Errors.PRODUCER_FENCED : error;
    }
}
