package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/** Maps answers to Kafka's error codes. */
final class WireErrors {
    private static final Map<String, Errors> BY_CODE = Map.ofEntries(
            Map.entry("topic-not-found", Errors.UNKNOWN_TOPIC_OR_PARTITION),
            Map.entry("partition-not-found", Errors.UNKNOWN_TOPIC_OR_PARTITION),
            Map.entry("topic-exists", Errors.TOPIC_ALREADY_EXISTS),
            Map.entry(TopicCatalog.INVALID_CONFIG, Errors.INVALID_CONFIG),
            Map.entry("partitions-cannot-shrink", Errors.INVALID_PARTITIONS),
            Map.entry("offset-expired", Errors.OFFSET_OUT_OF_RANGE),
            Map.entry("offset-ahead", Errors.OFFSET_OUT_OF_RANGE),
            Map.entry("producer-unknown", Errors.INVALID_PRODUCER_ID_MAPPING),
            Map.entry("transaction-not-open", Errors.INVALID_TXN_STATE),
            Map.entry("transaction-ending", Errors.CONCURRENT_TRANSACTIONS),
            Map.entry("transaction-too-large", Errors.POLICY_VIOLATION),
            Map.entry("key-missing", Errors.INVALID_RECORD),
            Map.entry("batch-too-large", Errors.MESSAGE_TOO_LARGE),
            Map.entry("producer-fenced", Errors.INVALID_PRODUCER_EPOCH),
            Map.entry("messages-missing", Errors.OUT_OF_ORDER_SEQUENCE_NUMBER),
            Map.entry("group-not-found", Errors.GROUP_ID_NOT_FOUND),
            Map.entry("group-has-members", Errors.NON_EMPTY_GROUP),
            Map.entry("group-full", Errors.GROUP_MAX_SIZE_REACHED),
            Map.entry("member-unknown", Errors.UNKNOWN_MEMBER_ID),
            Map.entry("member-fenced", Errors.FENCED_INSTANCE_ID),
            Map.entry("group-subscribed", Errors.GROUP_SUBSCRIBED_TO_TOPIC),
            Map.entry("topic-only-compacted", Errors.POLICY_VIOLATION),
            Map.entry("message-too-large", Errors.MESSAGE_TOO_LARGE),
            Map.entry("protocol-differs", Errors.INCONSISTENT_GROUP_PROTOCOL),
            Map.entry("group-rebalancing", Errors.REBALANCE_IN_PROGRESS),
            Map.entry("generation-over", Errors.ILLEGAL_GENERATION),
            Map.entry("note-too-large", Errors.OFFSET_METADATA_TOO_LARGE),
            Map.entry(Malformed.FORBIDDEN, Errors.TOPIC_AUTHORIZATION_FAILED),
            Map.entry("unsound-batch", Errors.CORRUPT_MESSAGE),
            Map.entry("invalid-record", Errors.INVALID_RECORD),
            Map.entry(Malformed.COMMAND_TOO_LARGE, Errors.MESSAGE_TOO_LARGE));

    private WireErrors() {}

    /** The error of an answer; {@link Errors#NONE} for a success. */
    static Errors of(Answer answer) {
        if (answer instanceof Answer.Accepted) {
            return Errors.NONE;
        }
        if (answer.equals(FormatFeature.TOO_NEW)) {
            // No retry helps before the operator has finished the upgrade.
            return Errors.POLICY_VIOLATION;
        }
        if (answer instanceof Rejected rejected) {
            return of(rejected.rejection().code());
        }
        return answer instanceof Malformed malformed ? of(malformed.code()) : of(((Unavailable) answer).reason());
    }

    /** Like {@link #of(Answer)}, but with the errors that clients expect of a group coordinator. */
    static Errors ofGroup(Answer answer) {
        Errors error = of(answer);
        return error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.KAFKA_STORAGE_ERROR
                ? Errors.COORDINATOR_NOT_AVAILABLE
                : error;
    }

    /**
     * Like {@link #of(Answer)}, with the reason in words and the errors that clients expect of a
     * controller.
     */
    static ApiError ofAdmin(Answer answer) {
        if (answer instanceof Unavailable unavailable) {
            Errors error = of(answer);
            return new ApiError(
                    error == Errors.NOT_LEADER_OR_FOLLOWER ? Errors.NOT_CONTROLLER : error, unavailable.detail());
        }
        if (answer instanceof Rejected rejected) {
            return new ApiError(of(answer), rejected.rejection().title());
        }
        return answer instanceof Malformed malformed ? new ApiError(of(answer), malformed.detail()) : ApiError.NONE;
    }

    /** Passes a success on, and throws the error {@link #ofGroup} of a refusal. */
    static Answer acceptedByGroup(Answer answer) {
        ofGroup(answer).maybeThrow();
        return answer;
    }

    /** Recovers from one of Kafka's errors with the {@code response} for its code. A bug stays a failure. */
    static <T> Function<Throwable, Future<T>> answering(Function<Short, T> response) {
        return why -> why instanceof ApiException
                ? Future.succeededFuture(response.apply(Errors.forException(why).code()))
                : Future.failedFuture(why);
    }

    /** Maps to retriable errors where nothing was executed or the outcome is unknown. */
    private static Errors of(Unavailable.Reason reason) {
        return switch (reason) {
            case OVERLOADED, STARTING, NO_LEADER, LEADER_CHANGED, REPLICA_BEHIND -> Errors.NOT_LEADER_OR_FOLLOWER;
            case OUTCOME_UNKNOWN -> Errors.REQUEST_TIMED_OUT;
            case STORAGE_FULL -> Errors.KAFKA_STORAGE_ERROR;
            case INTERNAL_ERROR, FAILED -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    /** The error for the code of a refusal. */
    static Errors of(String code) {
        return BY_CODE.getOrDefault(code, Errors.INVALID_REQUEST);
    }

    /** The error for the code of a refusal, if there was one. */
    static Errors of(Optional<String> code) {
        return code.map(WireErrors::of).orElse(Errors.NONE);
    }
}
