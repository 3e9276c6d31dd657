package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks for the consumer groups, in the order of their names. */
public record ListGroups(
        @Tenant int tenant,

        @Property(value = "The maximum number of groups.", example = "100", min = 1, max = 1_000, defaultValue = "100")
        int limit,

        @Property(value = "The next_cursor of the previous page.", example = "billing")
        Optional<String> cursor) {

    /** A page of the list. */
    record Page(
            @Property("The consumer groups.") List<Listed> groups,

            @Property(value = "The cursor of the next page; null on the last page.", example = "billing")
            Optional<String> nextCursor)
            implements RecordDocument {}

    /** A group in the list. */
    record Listed(
            @Property(value = "The consumer group.", example = "shipping")
            String group,

            @Property(value = "Its phase, by Kafka's name.", example = "Stable")
            String state,

            @Property(value = "The number of its members.", example = "2")
            int memberCount) {}

    /** Asks each log for the groups that it coordinates. */
    public Step<Topics, Answer> run(int logs) {
        return Plan.readEach(IntStream.range(0, logs), log -> new Coordinated(this, log, logs))
                .then(found -> {
                    List<Listed> all = first(found.stream().flatMap(List::stream));
                    Optional<String> next = Pages.next(all, limit, Listed::group);
                    return Plan.done(
                            Answer.done(new Page(all.stream().limit(limit).toList(), next)));
                });
    }

    /** The groups of the page, and one more if there is a next page. */
    private List<Listed> first(Stream<Listed> groups) {
        return groups.filter(one -> one.group.compareTo(cursor.orElse("")) > 0)
                .sorted(Comparator.comparing(Listed::group))
                .limit(limit + 1L)
                .toList();
    }

    private record Coordinated(ListGroups wanted, int log, int logs) implements RowLookup<Topics, List<Listed>> {
        @Override
        public List<Listed> read(Topics rows, Moment now) {
            Logs all = new Logs(wanted.tenant, logs);
            return wanted.first(rows.readers.byNumber.between(0, Integer.MAX_VALUE, Integer.MAX_VALUE).stream()
                    .filter(group -> group.id().tenant() == wanted.tenant
                            && all.of(group.id().group()) == log)
                    .map(group -> new Listed(
                            group.id().group(),
                            group.state().phase().told(),
                            group.members().size())));
        }
    }
}
