package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.record.Property;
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
    static final String AT_TIME = "at_time";
    static final String AT_POSITION = "at_position";

    /** The parameters of a request that name a moment. */
    public record Parameters(
            @Described.AskedTime Optional<Long> atTimeNanos,

            @Property(pattern = "^[1-9][0-9]{0,8}:[0-9]{1,18}$", max = 28, example = "1:18")
            Optional<String> atPosition) {

        /** Empty if the request names no moment; naming two is an error. */
        public Read<Optional<PastMoment>> read(long nowNanos) {
            if (atPosition.isPresent() && atTimeNanos.isPresent()) {
                return Read.bad(
                        FieldType.INVALID_FIELD,
                        AT_TIME,
                        "at_position and at_time name two moments: leave one of them out");
            }
            return Read.good(atPosition
                    .map(text -> at(text, nowNanos))
                    .or(() -> atTimeNanos.map(nanos -> new PastMoment(0, nanos, nowNanos))));
        }
    }

    private static PastMoment at(String position, long now) {
        int colon = position.indexOf(':');
        return new PastMoment(
                Integer.parseInt(position.substring(0, colon)), Long.parseLong(position.substring(colon + 1)), now);
    }

    /** Returns an error if this moment is in the future or belongs to another partition. */
    Optional<Answer> refusal(String accountId, Ancestry log, Moment now) {
        if (partition == 0) {
            return refusalOfTime(now.timeNanos());
        }
        String position = partition + ":" + point;
        if (!Lineage.descends(now.partition(), partition)) {
            return unknown(
                    AT_POSITION,
                    position
                            + " is a position of another partition: those of "
                            + accountId
                            + " begin with "
                            + now.partition()
                            + ":, as in its statement");
        }
        if (!log.has(partition, point)) {
            return unknown(AT_POSITION, "there is no event at " + position + ": that partition was split before");
        }
        return point > now.sequence()
                ? unknown(AT_POSITION, "there is no event at " + position + " yet: the newest is " + now.position())
                : Optional.empty();
    }

    /** The same for a time, given that of the newest event. */
    Optional<Answer> refusalOfTime(long newestNanos) {
        return point > Math.max(askedAtNanos, newestNanos)
                ? unknown(AT_TIME, "at_time lies in the future")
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
