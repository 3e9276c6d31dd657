package io.windlass.features.wallet.history;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.rule.Moment;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Optional;

/**
 * A cursor over the events of all partitions.
 *
 * @param after the last events that were read; empty to skip all that have happened
 * @param end the last events to read; empty for the latest at the time of the first page
 */
public record EventCursor(Optional<EventCut> after, Optional<EventCut> end) {
    private static final String BETWEEN = "-";

    public EventCursor(EventCut after, Optional<EventCut> end) {
        this(Optional.of(after), end);
    }

    /** A cursor in a request. */
    @Retention(RetentionPolicy.RUNTIME)
    @Property(type = EventCut.Between.class, example = "1:1-1:5")
    public @interface Asked {}

    /** Returns the cursor that a client has sent, or this one. */
    public EventCursor unless(Optional<String> sent) {
        return sent.map(EventCursor::read).orElse(this);
    }

    private static EventCursor read(String text) {
        String[] cuts = text.split(BETWEEN, -1);
        return new EventCursor(EventCut.of(cuts[0]), Optional.of(EventCut.of(cuts[1])));
    }

    String text() {
        return after.orElseThrow().text() + BETWEEN + end.map(EventCut::text).orElseThrow();
    }

    /** The last event that was read in full, in the partition whose newest event is at {@code now}. */
    long after(Moment now) {
        return after.map(cut -> cut.sequence(now.partition())).orElse(now.sequence());
    }

    long end(Moment now) {
        return end.map(cut -> cut.sequence(now.partition())).orElse(now.sequence());
    }

    /** The rows of an event that earlier pages have shown. */
    int seenRows(int partition, long sequence) {
        return after.filter(cut -> cut.sequence(partition) + 1 == sequence)
                .map(cut -> cut.rows(partition))
                .orElse(0);
    }

    /** Refuses a cursor that is ahead of the partition. */
    Optional<Answer> refusal(Moment now) {
        long newest = Math.max(after(now) + Math.min(1, seenRows(now.partition(), after(now) + 1)), end(now));
        return newest <= now.sequence()
                ? Optional.empty()
                : Optional.of(new Malformed(
                        Malformed.UNKNOWN_POSITION,
                        "from",
                        "there is no event at " + now.position(newest) + " yet: the newest is " + now.position()));
    }

    /** Refuses a cursor that does not fit the splits of a log. */
    Optional<Answer> refusal(Ancestry log) {
        return after.flatMap(cut -> cut.foreignTo(log))
                .or(() -> end.flatMap(cut -> cut.foreignTo(log)))
                .map(position -> new Malformed(
                        Malformed.UNKNOWN_POSITION,
                        "from",
                        "there is no event at " + position + ": that partition has ended before, or has not begun"));
    }
}
