package io.windlass.features.webhooks;

import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.rule.Moment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The places up to which a webhook has read the partitions. Events before them are deliveries, or were not wanted.
 *
 * @param version the sequence of its start or last rewind; 0 while a webhook of format 3 still collects its places
 * @param isAdopted whether announcements before {@code version} have made deliveries by themselves, as in format 3
 * @param expired the logged events that retention had deleted before they were read
 * @param ends the newest event of each partition when the cursor last moved there
 */
record Cursor(
        Webhook.Id webhook,
        long version,
        boolean isAdopted,
        long expired,
        @Property(max = Place.PARTITIONS_MAX) List<Place> places,
        @Property(max = Place.PARTITIONS_MAX) List<Moment> ends) {
    static final RecordTable<Webhook.Id, Cursor> ROWS =
            RecordTable.of("webhook-cursors", Webhook.Id.class, Cursor.class);

    boolean hasStarted() {
        return version > 0;
    }

    Optional<Place> place(int partition) {
        return places.stream().filter(one -> one.partition() == partition).findFirst();
    }

    Optional<Moment> end(int partition) {
        return ends.stream().filter(one -> one.partition() == partition).findFirst();
    }

    Cursor after(WebhooksCommand.MoveCursor move) {
        Stream<Moment> others =
                ends.stream().filter(one -> one.partition() != move.end().partition());
        return new Cursor(
                webhook,
                version,
                isAdopted,
                expired + move.expired(),
                at(move.to()).places,
                Stream.concat(others, Stream.of(move.end())).toList());
    }

    Cursor at(Place place) {
        Stream<Place> others = places.stream().filter(one -> one.partition() != place.partition());
        List<Place> all = Stream.concat(others, Stream.of(place))
                .sorted(Comparator.comparingInt(Place::partition))
                .toList();
        return new Cursor(webhook, version, isAdopted, expired, all, ends);
    }

    /** Returns a copy that has passed none of {@code limits}. */
    Cursor backTo(List<Place> limits) {
        Cursor moved = this;
        for (Place limit : limits) {
            moved = moved.at(moved.place(limit.partition()).orElse(limit).earlier(limit));
        }
        return moved;
    }

    Cursor started(Moment moment, boolean adopted) {
        return new Cursor(webhook, moment.sequence(), adopted, expired, places, ends);
    }

    /** The same cursor on the partitions of a later generation. */
    Cursor in(int generation) {
        List<Moment> seen = ends.stream()
                .flatMap(end -> Lineage.descendants(end.partition(), generation)
                        .mapToObj(child -> new Moment(child, end.sequence(), end.timeNanos())))
                .toList();
        return new Cursor(webhook, version, isAdopted, expired, Place.in(generation, places), seen);
    }
}
