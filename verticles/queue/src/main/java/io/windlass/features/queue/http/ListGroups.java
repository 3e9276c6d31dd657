package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Pages;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import io.windlass.kernel.record.Tenant;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Asks for the consumer groups, in the order of their names. */
public record ListGroups(
        @Tenant int tenant,

        @Pages.Limit int limit,

        @Pages.Cursor Optional<String> cursor) {

    /** A page of the list. */
    record Page(
            @Property("The consumer groups.") List<Listed> groups,

            @Pages.Next Optional<String> nextCursor) implements RecordDocument {}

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
                    List<Listed> all = Pages.joined(found, Listed::group);
                    Optional<String> next = Pages.next(all, limit, Listed::group);
                    return Plan.done(
                            Answer.done(new Page(all.stream().limit(limit).toList(), next)));
                });
    }

    private record Coordinated(ListGroups wanted, int log, int logs) implements RowLookup<Topics, List<Listed>> {
        @Override
        public List<Listed> read(Topics rows, Moment now) {
            Logs all = new Logs(wanted.tenant, logs, Spreading.NONE);
            return rows.readers
                    .groupsByName
                    .after(wanted.tenant, Optional.empty(), wanted.cursor)
                    .filter(group -> all.of(group.id().group()) == log)
                    .map(group ->
                            new Listed(group.id().group(), group.state().phase().told(), group.size()))
                    .limit(wanted.limit + 1L)
                    .toList();
        }
    }
}
