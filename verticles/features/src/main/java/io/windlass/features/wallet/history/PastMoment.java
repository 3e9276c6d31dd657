package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * A moment of the past as a client names it.
 *
 * @param partition of a position; 0 if it is a time
 * @param point the sequence of a position, or a time in nanoseconds since 1970
 * @param askedAtNanos when the client asked
 */
public record PastMoment(int partition, long point, long askedAtNanos) {
    /** Reads {@code at_position} or {@code at_time}, if present; sending both is an error. */
    public static Read<Optional<PastMoment>> of(Request request) {
        Optional<String> position = request.find(HistoryFields.AT_POSITION);
        Optional<Long> time = request.find(HistoryFields.AT_TIME);
        if (position.isPresent() && time.isPresent()) {
            return Read.bad(
                    FieldType.INVALID_FIELD,
                    HistoryFields.AT_TIME.name(),
                    "at_position and at_time name two moments: leave one of them out");
        }
        long now = request.timeNanos();
        return Read.good(
                position.map(text -> at(text, now)).or(() -> time.map(nanos -> new PastMoment(0, nanos, now))));
    }

    private static PastMoment at(String position, long now) {
        int colon = position.indexOf(':');
        return new PastMoment(
                Integer.parseInt(position.substring(0, colon)), Long.parseLong(position.substring(colon + 1)), now);
    }

    /** Returns an error if this moment is in the future or belongs to another partition. */
    Optional<Answer> refusal(String accountId, Moment now) {
        if (partition == 0) {
            return point > Math.max(askedAtNanos, now.timeNanos())
                    ? unknown(HistoryFields.AT_TIME.name(), "at_time lies in the future")
                    : Optional.empty();
        }
        String position = partition + ":" + point;
        if (partition != now.partition()) {
            return unknown(
                    HistoryFields.AT_POSITION.name(),
                    position
                            + " is a position of another partition: those of "
                            + accountId
                            + " begin with "
                            + now.partition()
                            + ":, as in its statement");
        }
        return point > now.sequence()
                ? unknown(
                        HistoryFields.AT_POSITION.name(),
                        "there is no event at " + position + " yet: the newest is " + now.position())
                : Optional.empty();
    }

    private static Optional<Answer> unknown(String field, String detail) {
        return Optional.of(new Malformed(Malformed.UNKNOWN_POSITION, field, detail));
    }

    /** The sequence of the newest event that had happened by then; 0 for none. */
    long sequence(LoggedEvents<Wallets> log) {
        return partition == 0 ? log.until(point) : point;
    }
}
