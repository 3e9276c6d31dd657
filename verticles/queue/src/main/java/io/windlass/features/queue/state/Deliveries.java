package io.windlass.features.queue.state;

import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;

/** The {@link Delivery} rows of all groups. */
public final class Deliveries {
    /** The most messages in one command. */
    public static final int BATCH_MAX = 1_000;

    /** With an incarnation, the number of a receipt keeps to nine digits. */
    private static final int RECEIPT_MAX = (1 << 29) - 1;

    private static final int FEW_ROWS = 10_000;
    public static final String SILENCE = "not acknowledged in time";
    private static final String REFUSAL = "refused by its reader";

    public final Records<Delivery.Id, Delivery> all;
    public final DeadLetters letters;
    public final OpenMessages open;
    private final Topics topics;

    Deliveries(TableSource source, Topics topics) {
        this.topics = topics;
        this.all = Delivery.ROWS.in(source);
        this.letters = new DeadLetters(topics);
        all.follow(letters);
        this.open = new OpenMessages(source, all, topics);
    }

    /** Whether the log has the rules of format 4. Until then its events change the rows as their releases do. */
    public boolean isRevised() {
        return topics.count(Counter.RECEIPTS) > 0;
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
    public Optional<Delivery> alive(Delivery.Id id) {
        return all.find(id).filter(row -> !row.isDead());
    }

    public Optional<Delivery> dead(Delivery.Id id) {
        return all.find(id).filter(Delivery::isDead);
    }

    public long key(Delivery.Id id) {
        return all.find(id).map(Delivery::key).orElse(Keyed.NO_KEY);
    }

    /** Dead-letters a message; {@code reason} is empty if its consumer has given none. */
    public void bury(Progress from, long offset, int deliveries, String reason, Moment moment) {
        Delivery.Id id = from.id().at(offset);
        all.put(new Delivery(
                id,
                topics.allocate(Counter.DEAD_LETTERS),
                from.group(),
                deliveries,
                reason.isEmpty() ? REFUSAL : reason,
                moment.timeNanos(),
                moment.timeNanos() + retentionNanos(from.id().lane()),
                key(id),
                all.find(id).map(Delivery::receipt).orElse(0),
                0,
                0,
                Optional.empty(),
                false,
                false,
                Optional.empty()));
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
