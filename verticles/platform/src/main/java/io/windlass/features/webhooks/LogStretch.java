package io.windlass.features.webhooks;

import io.windlass.kernel.effect.Announcement;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.BusinessEvent;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The business events of consecutive logged events.
 *
 * @param expired the events before them that retention has deleted
 */
record LogStretch(List<Row> rows, Place end, long expired) {
    private static final int READ_MAX = 256;
    private static final int SKIPPED_MAX = 100_000;

    /** An event, and the place just before it. */
    record Row(Place before, long timeNanos, BusinessEvent event) {}

    /** Reads on from a place, at most to the sequence {@code last}. The result is made on the partition's loop. */
    static Function<Webhooks, LogStretch> read(LoggedEvents<Webhooks> log, Place from, long last, boolean hasDerived) {
        IntPredicate isSkipped = type -> !hasDerived && !Announcement.LOGGED_TYPES.contains(type);
        List<LoggedEvents.Facts<Webhooks>> found = new ArrayList<>();
        long after = Math.max(from.sequence(), log.ancestry().publishedAfter());
        long first = Math.min(last + 1, Math.max(after + 1, log.oldest()));
        long next = first;
        while (next <= last && found.size() < READ_MAX && next - first < SKIPPED_MAX) {
            next = log.readFacts(next, READ_MAX - found.size(), isSkipped, found::add);
        }
        found.removeIf(facts -> facts.moment().sequence() > last);
        Place end = new Place(from.partition(), Math.min(next - 1, last), 0);
        return state -> {
            List<Row> rows = new ArrayList<>();
            RowNotFetchedException.readEach(found, facts -> rows(facts, from, state))
                    .forEach(rows::addAll);
            return new LogStretch(rows, end, first - 1 - after);
        };
    }

    private static List<Row> rows(LoggedEvents.Facts<Webhooks> facts, Place from, Webhooks state) {
        long before = facts.moment().sequence() - 1;
        List<BusinessEvent> events = facts.events().apply(state);
        return IntStream.range(before == from.sequence() ? from.rows() : 0, events.size())
                .mapToObj(i -> new Row(
                        new Place(facts.moment().partition(), before, i),
                        facts.moment().timeNanos(),
                        events.get(i)))
                .toList();
    }
}
