package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;

/** The open messages and dead letters of all groups. A message has a row in at most one of the two tables. */
public final class Deliveries {
    /** The most messages in one command. */
    public static final int BATCH_MAX = 1_000;

    /** With an incarnation, the number of a receipt keeps to nine digits. */
    private static final int RECEIPT_MAX = (1 << 29) - 1;

    private static final int FEW_ROWS = 10_000;

    private static final String REFUSAL = "refused by its reader";

    public final Records<Delivery.Id, DeadLetter> letterRows;
    public final DeadLetters letters;
    public final OpenMessages open;
    private final Topics topics;

    Deliveries(TableSource source, Topics topics) {
        this.topics = topics;
        this.letterRows = DeadLetter.ROWS.in(source);
        this.letters = new DeadLetters(topics);
        letterRows.follow(letters);
        this.open = new OpenMessages(source, letterRows, topics);
    }

    /** Whether the log has the rules of format 4. Until then its events change the rows as their releases do. */
    public boolean isRevised() {
        return topics.count(Counter.RECEIPTS) > 0;
    }

    /** Whether the log has the rules of format 6. */
    public boolean hasFormat6() {
        return topics.count(Counter.FORMAT_6) > 0;
    }

    public void beginFormat6() {
        topics.used(Counter.FORMAT_6, 1);
    }

    public long count() {
        return letterRows.count() + open.rows.count();
    }

    boolean contains(Delivery.Id id) {
        return open.rows.contains(id) || letterRows.contains(id);
    }

    /** Removes the row of a message, if it has one. */
    public void remove(Delivery.Id id) {
        open.rows.removeIfPresent(id);
        letterRows.removeIfPresent(id);
    }

    /** The delivery limit of a topic. */
    public int limit(Topic.Id topic) {
        return topics.topics
                .find(topic)
                .map(found -> found.terms().maxDeliveries())
                .orElse(Topic.Terms.USUAL_DELIVERIES);
    }

    /** Whether polls may add rows however full the memory is. */
    public boolean areFew() {
        return count() < FEW_ROWS;
    }

    /** Advances {@link #receipt}, beyond the numbers of topics that earlier formats have in its place. */
    public void nextReceipt() {
        topics.used(Counter.RECEIPTS, topics.count(isRevised() ? Counter.RECEIPTS : Counter.TOPICS) + 1);
    }

    /** The number of the latest poll. */
    public int receipt() {
        return (int) ((topics.count(Counter.RECEIPTS) - 1) % RECEIPT_MAX) + 1;
    }

    /** The row that an earlier format has for an open message. One that format 3 has delivered has none. */
    Optional<DeadLetter> alive(Delivery.Id id) {
        return letterRows.find(id).filter(row -> !row.isDead());
    }

    public Optional<DeadLetter> dead(Delivery.Id id) {
        return letterRows.find(id).filter(DeadLetter::isDead);
    }

    /** The number of the poll that took an open message last. */
    Optional<Integer> receipt(Delivery.Id id) {
        return open.rows
                .find(id)
                .map(row -> row.attempt().receipt())
                .or(() -> alive(id).map(DeadLetter::receipt));
    }

    public long key(Delivery.Id id) {
        return open.rows
                .find(id)
                .map(Delivery::key)
                .or(() -> letterRows.find(id).map(DeadLetter::key))
                .orElse(Keyed.NO_KEY);
    }

    /** Dead-letters a message; {@code reason} is empty if its consumer has given none. */
    public void bury(Progress from, long offset, int deliveries, String reason, Moment moment) {
        Delivery.Id id = from.id().at(offset);
        letterRows.put(new DeadLetter(
                id,
                topics.allocate(Counter.DEAD_LETTERS),
                from.group(),
                deliveries,
                reason.isEmpty() ? REFUSAL : reason,
                moment.timeNanos(),
                moment.timeNanos() + retentionNanos(from.id().lane()),
                key(id),
                letterRows.find(id).map(DeadLetter::receipt).orElse(0),
                0,
                0,
                Optional.empty(),
                false,
                false,
                Optional.empty()));
        open.rows.removeIfPresent(id);
    }

    long retentionNanos(TopicPartition.Id lane) {
        return topics.lane(lane).map(found -> found.keeping().nanos()).orElse(0L);
    }

    /** Whether the message or the group of a row is gone. */
    public boolean isObsolete(Delivery.Id id) {
        return id.offset() < obsoleteBefore(id.progress());
    }

    /** The offset before which a group has no use for rows in a lane. */
    public long obsoleteBefore(Progress.Id id) {
        return topics.lane(id.lane())
                .filter(lane -> topics.readers.progress.contains(id))
                .map(TopicPartition::start)
                .orElse(Long.MAX_VALUE);
    }
}
