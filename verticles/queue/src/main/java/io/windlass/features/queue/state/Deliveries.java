package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.TableSource;
import java.util.List;
import java.util.Optional;

/** The {@link Delivery} rows of all groups. */
public final class Deliveries {
    /** The most messages in one command. */
    public static final int BATCH_MAX = 1_000;

    /** With an incarnation, the number of a receipt keeps to nine digits. */
    private static final int RECEIPT_MAX = (1 << 29) - 1;

    private static final int FEW_ROWS = 10_000;
    private static final String SILENCE = "not acknowledged in time";
    private static final String REFUSAL = "refused by its reader";

    public final Records<Delivery.Id, Delivery> all;
    public final SortedRecords<Delivery> byEnd;
    public final DeadLetters letters;
    private final Topics topics;

    Deliveries(TableSource source, Topics topics) {
        this.topics = topics;
        this.all = Delivery.ROWS.in(source);
        this.byEnd = all.sortedBy(Delivery::endsAtNanos, Delivery::isDead);
        this.letters = new DeadLetters(topics);
        all.follow(letters);
    }

    /** Whether the log has the rules of format 4. Until then its events change the rows as their releases do. */
    public boolean isRevised() {
        return topics.count(Counter.RECEIPTS) > 0;
    }

    /** Whether polls may add rows however full the memory is. */
    public boolean areFew() {
        return all.count() < FEW_ROWS;
    }

    /** Advances {@link #receipt}, beyond the numbers of topics that earlier formats have in its place. */
    public void nextReceipt() {
        topics.used(Counter.RECEIPTS, topics.count(isRevised() ? Counter.RECEIPTS : Counter.TOPICS) + 1);
    }

    /** The number of the latest poll. */
    public int receipt() {
        return (int) ((topics.count(Counter.RECEIPTS) - 1) % RECEIPT_MAX) + 1;
    }

    /** The row of a message that is waiting or out. One that format 3 has delivered has none. */
    public Optional<Delivery> open(Delivery.Id id) {
        return all.find(id).filter(row -> !row.isDead());
    }

    public Optional<Delivery> dead(Delivery.Id id) {
        return all.find(id).filter(Delivery::isDead);
    }

    /** Removes the row of a message that is no longer open. */
    public void close(Delivery.Id id) {
        open(id).ifPresent(row -> all.remove(id));
    }

    public long key(Delivery.Id id) {
        return all.find(id).map(Delivery::key).orElse(OpenKeys.NO_KEY);
    }

    /** The holder of a span, which one poll has taken. */
    public long holder(Progress progress, Span span) {
        return open(progress.id().at(span.from())).map(Delivery::holder).orElse(0L);
    }

    /** Whether another member still works on messages of a partition, which its successor must not overtake. */
    public boolean isHeld(Progress progress, long successor, long nowNanos) {
        return progress.spans().stream()
                .filter(span -> span.visibleAtNanos() > nowNanos)
                .mapToLong(span -> holder(progress, span))
                .anyMatch(other -> other != 0 && other != successor);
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
                Delivery.Id id = from.id().at(offset);
                all.put(new Delivery(
                        id,
                        number,
                        from.group(),
                        span.deliveries(),
                        reason.isEmpty() ? REFUSAL : reason,
                        moment.timeNanos(),
                        moment.timeNanos() + keepingNanos,
                        key(id),
                        all.find(id).map(Delivery::receipt).orElse(0),
                        0));
            }
        }
    }

    /** Whether the message or the group of a dead letter is gone. */
    public boolean isObsolete(Delivery.Id id) {
        return id.offset() < obsoleteBefore(id.progress());
    }

    long obsoleteBefore(Progress.Id id) {
        return topics.lane(id.lane())
                .filter(lane -> topics.readers.progress.contains(id))
                .map(TopicPartition::start)
                .orElse(Long.MAX_VALUE);
    }
}
