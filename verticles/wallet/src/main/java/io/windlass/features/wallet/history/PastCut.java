package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * A moment of the past in all partitions: a cut that a client names, or the one of a time.
 *
 * @param cut empty if it is a time
 * @param timeNanos the time; events at it count
 * @param askedAtNanos when the client asked
 */
public record PastCut(Optional<EventCut> cut, long timeNanos, long askedAtNanos) {
    static final String CUT = "cut";
    static final PastCut NEWEST = new PastCut(Optional.empty(), Long.MAX_VALUE, Long.MAX_VALUE);

    /** The query parameters that name a cut. */
    public record CutParameters(
            @Property(type = EventCut.Text.class, example = "1:1")
            Optional<String> cut,

            @Described.AskedTime Optional<Long> atTimeNanos) {

        Read<Optional<PastCut>> read(Request request) {
            return of(request, cut.map(EventCut::of), atTimeNanos);
        }
    }

    /** Empty if the request names neither; naming both is an error. */
    static Read<Optional<PastCut>> of(Request request, Optional<EventCut> cut, Optional<Long> time) {
        if (cut.isPresent() && time.isPresent()) {
            return Read.bad(
                    FieldType.INVALID_FIELD,
                    PastMoment.AT_TIME,
                    "cut and at_time name two moments: leave one of them out");
        }
        return Read.good(
                cut.isEmpty() && time.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new PastCut(cut, time.orElse(0L), request.timeNanos())));
    }

    /** Whether it says anything about a partition. */
    boolean covers(int partition) {
        return cut.map(named -> named(named, partition).isPresent()).orElse(true);
    }

    /** Returns an error if the partition has no such moment. */
    Optional<Answer> refusal(Wallets state, Moment now) {
        Ancestry log = state.heritage().ancestry(now);
        if (cut.isEmpty()) {
            return new PastMoment(0, timeNanos, askedAtNanos).refusal("", log, now);
        }
        boolean isKnown = cut.get().sequences().keySet().stream()
                        .allMatch(one -> Lineage.generation(one) <= log.ends().size())
                && named(cut.get(), now.partition())
                        .filter(writer -> {
                            long sequence = cut.get().sequences().get(writer);
                            return sequence >= 1
                                    && sequence <= now.sequence()
                                    && log.has(writer, sequence)
                                    && log.partitionAt(sequence + 1) >= writer;
                        })
                        .isPresent();
        long first = log.ends().isEmpty() ? 1 : log.ends().get(log.ends().size() - 1) + 1;
        return isKnown
                ? Optional.empty()
                : Optional.of(new Malformed(
                        Malformed.UNKNOWN_POSITION,
                        CUT,
                        "cut needs a position of partition " + now.partition() + " from " + now.position(first) + " to "
                                + now.position() + (first == 1 ? "" : ", or one from before its split")));
    }

    /** The newest among a partition and its ancestors that a cut names. */
    private static Optional<Integer> named(EventCut cut, int partition) {
        return cut.sequences().keySet().stream()
                .filter(one -> Lineage.descends(partition, one))
                .max(Integer::compare);
    }

    /**
     * The newest event that counts, at least the first one, which concerns no account. The last event of an ancestor
     * stands for the first of its children, so that both are on the same side of their split.
     */
    long sequence(LoggedEvents<Wallets> log) {
        long sequence = cut.map(sent -> sent.sequences()
                        .get(named(sent, log.newest().partition()).orElseThrow()))
                .orElseGet(() -> Math.max(1, log.until(timeNanos)));
        return log.ancestry().ends().contains(sequence) ? sequence + 1 : sequence;
    }
}
