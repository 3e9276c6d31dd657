package io.windlass.features.webhooks;

import io.windlass.kernel.lineage.Lineage;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A point in the log of one partition.
 *
 * @param sequence the last logged event that lies wholly before it
 * @param rows the business events of the next logged event that lie before it too
 */
record Place(int partition, long sequence, int rows) {
    static final int PARTITIONS_MAX = 1_024;
    static final int CUT_CHARS_MAX = 20_000;

    /** Reads a position of the event stream, where {@code 1:5.2} lies behind the second row of event 5. */
    static Place of(String text) {
        String[] numbers = text.split("[:.]", -1);
        int rows = numbers.length > 2 ? Integer.parseInt(numbers[2]) : 0;
        return new Place(
                Integer.parseInt(numbers[0]), Math.max(0, Long.parseLong(numbers[1]) - Math.min(1, rows)), rows);
    }

    String text() {
        return partition + ":" + (rows == 0 ? Long.toString(sequence) : (sequence + 1) + "." + rows);
    }

    Place earlier(Place other) {
        return sequence < other.sequence || (sequence == other.sequence && rows < other.rows) ? this : other;
    }

    static String cut(List<Place> places) {
        return places.stream().map(Place::text).collect(Collectors.joining(","));
    }

    /** The same points in the logs of a generation, which is not before theirs. */
    static List<Place> in(int generation, List<Place> places) {
        return places.stream()
                .flatMap(place ->
                        Lineage.descendants(place.partition, generation).mapToObj(place::on))
                .toList();
    }

    /** The same point in the log of an ancestor or a descendant. */
    Place on(int relative) {
        return new Place(relative, sequence, rows);
    }
}
