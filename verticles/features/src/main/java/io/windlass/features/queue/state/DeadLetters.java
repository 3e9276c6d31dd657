package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.TableSource;
import java.util.List;

/** The dead letters of all topics. */
public final class DeadLetters {
    private static final String SILENCE = "not acknowledged in time";
    private static final String REFUSAL = "refused by its reader";

    public final Records<DeadLetter.Id, DeadLetter> all;
    public final SortedRecords<DeadLetter> byEnd;
    private final SortedRecords<DeadLetter> byPlace;
    private final Topics topics;

    DeadLetters(TableSource source, Topics topics) {
        this.topics = topics;
        this.all = DeadLetter.ROWS.in(source);
        this.byEnd = all.sortedBy(DeadLetter::endsAtNanos);
        this.byPlace = all.sortedBy(DeadLetter::place);
    }

    /** Dead-letters {@code spans} that were not acknowledged in time. */
    public void add(Progress from, List<Span> spans, Moment moment) {
        add(from, spans, SILENCE, moment);
    }

    /** Dead-letters {@code spans} with the consumer's {@code reason}, which may be empty. */
    public void add(Progress from, List<Span> spans, String reason, Moment moment) {
        long keepingNanos = topics.lane(from.id().lane())
                .map(lane -> lane.keeping().nanos())
                .orElse(0L);
        for (Span span : spans) {
            for (long offset = span.from(); offset < span.to(); offset++) {
                int number = topics.allocate(Counter.DEAD_LETTERS);
                all.put(new DeadLetter(
                        new DeadLetter.Id(
                                from.id().group(), from.id().topic(), from.id().partition(), offset),
                        number,
                        from.group(),
                        span.deliveries(),
                        reason.isEmpty() ? REFUSAL : reason,
                        moment.timeNanos(),
                        moment.timeNanos() + keepingNanos));
            }
        }
    }

    /** Returns a topic's committed dead letters numbered above {@code after}, oldest first. */
    public List<DeadLetter> of(Topic topic, long after, int limit) {
        return byPlace.between(
                DeadLetter.place(topic.number(), after + 1), DeadLetter.place(topic.number(), -1), limit);
    }
}
