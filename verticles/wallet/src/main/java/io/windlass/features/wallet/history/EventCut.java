package io.windlass.features.wallet.history;

import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.lineage.Ancestry;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.NamedType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * A point in the history of all partitions: the last included sequence of each. A missing partition
 * counts as sequence 0.
 *
 * @param sequences the sequences by partition number
 * @param rows the rows of a partition's next event that are included too. An event may stand for
 *     several business events, and {@code 1:5.2} lies behind the second one of event 5
 */
public record EventCut(SortedMap<Integer, Long> sequences, Map<Integer, Integer> rows) {
    public static final EventCut BEGINNING = new EventCut(new TreeMap<>(), Map.of());

    static final int PARTITIONS_MAX = 1_024;
    private static final String POSITION = "[1-9][0-9]{0,8}:[0-9]{1,18}";

    private static final String CUT = POSITION + "(," + POSITION + ")*";

    private static final String PLACE = POSITION + "(\\.[1-9][0-9]{0,2})?";
    private static final String PLACES = PLACE + "(," + PLACE + ")*";

    /** Stands for the newest event of each partition. */
    public static final String NOW = "now";

    /** Text such as {@code 1:5,2:44}. */
    public static final class Text extends CutText {
        public Text() {
            super("^" + CUT + "$", PARTITIONS_MAX * 29);
        }
    }

    /** A cut that may lie inside events. */
    public static final class Inside extends CutText {
        public Inside() {
            super(cutsOrPlaces("^%s$"), PARTITIONS_MAX * 33);
        }
    }

    /** The same, or {@link #NOW}. */
    public static final class InsideOrNow extends CutText {
        InsideOrNow() {
            super(cutsOrPlaces("^(" + NOW + "|%s)$"), PARTITIONS_MAX * 33);
        }
    }

    /** Text such as {@code 1:5,2:44-1:9,2:50}: two cuts. */
    public static final class Between extends CutText {
        public Between() {
            super(cutsOrPlaces("^%s-" + CUT + "$"), 2 * PARTITIONS_MAX * 33);
        }
    }

    /** Matches possessively, since Java takes stack for each turn of a group; OpenAPI cannot say so. */
    abstract static class CutText extends NamedType<String> {
        private final Document schema;

        CutText(String pattern, int charsMax) {
            super(FieldTypes.text(pattern.replace(")*", ")*+"), charsMax, INVALID_FIELD));
            this.schema = FieldTypes.text(pattern, charsMax, INVALID_FIELD).schema();
        }

        @Override
        public Document schema() {
            return schema;
        }
    }

    /** Validates and parses {@code positions}; empty if the list is empty. */
    public static Read<Optional<EventCut>> read(String field, List<String> positions) {
        if (positions.isEmpty()) {
            return Read.good(Optional.empty());
        }
        return new Text().read(field, String.join(",", positions)).then(text -> Read.good(Optional.of(of(text))));
    }

    /** Parses text that {@link Text} has validated. */
    public static EventCut of(String text) {
        return of(List.of(text.split(",", -1)));
    }

    /** The released pattern stays the first alternative, which shows that it still matches. */
    private static String cutsOrPlaces(String pattern) {
        return pattern.replace("%s", CUT) + "|" + pattern.replace("%s", PLACES);
    }

    /** Reads positions. */
    static EventCut of(List<String> positions) {
        SortedMap<Integer, Long> sequences = new TreeMap<>();
        Map<Integer, Integer> rows = new HashMap<>();
        for (String position : positions) {
            String[] numbers = position.split("[:.]", -1);
            int partition = Integer.parseInt(numbers[0]);
            long sequence = Math.max(0, Long.parseLong(numbers[1]) - (numbers.length > 2 ? 1 : 0));
            if (sequence >= sequences.getOrDefault(partition, 0L)) {
                sequences.put(partition, sequence);
                rows.compute(partition, (any, before) -> numbers.length > 2 ? Integer.valueOf(numbers[2]) : null);
            }
        }
        return new EventCut(sequences, rows);
    }

    /** The sequence of a partition, which a position of an ancestor names too; 0 before its first event. */
    long sequence(int partition) {
        long sequence = 0;
        for (int generation = Lineage.generation(partition); generation >= 0; generation--) {
            sequence = Math.max(sequence, sequences.getOrDefault(Lineage.in(generation, partition), 0L));
        }
        return sequence;
    }

    /** The same point, with {@code partitions} in the place of their ancestors. */
    EventCut handedTo(Set<Integer> partitions) {
        SortedMap<Integer, Long> next = new TreeMap<>(sequences);
        for (int partition : partitions) {
            for (int generation = 0; generation < Lineage.generation(partition); generation++) {
                int ancestor = Lineage.in(generation, partition);
                if (sequences.containsKey(ancestor) && !partitions.contains(ancestor)) {
                    next.remove(ancestor);
                    next.put(partition, sequence(partition));
                }
            }
        }
        return new EventCut(next, rows);
    }

    /** A position of a later split of a partition, or one beyond the end of an ancestor. */
    Optional<String> foreignTo(Ancestry log) {
        return sequences.entrySet().stream()
                .filter(at -> Lineage.descends(log.partition(), at.getKey())
                        ? !log.has(at.getKey(), at.getValue())
                        : Lineage.generation(at.getKey()) <= Lineage.GENERATIONS_MAX
                                && Lineage.descends(at.getKey(), log.partition()))
                .map(this::position)
                .findFirst();
    }

    /** Returns a copy with {@code partition} at {@code sequence}. */
    EventCut with(int partition, long sequence) {
        return with(partition, sequence, 0);
    }

    /**
     * Returns a copy with {@code partition} behind {@code count} rows of the event after {@code
     * sequence}.
     */
    EventCut with(int partition, long sequence, int count) {
        SortedMap<Integer, Long> next = new TreeMap<>(sequences);
        next.put(partition, sequence);
        if (count == 0 && rows.isEmpty()) {
            return new EventCut(next, rows);
        }
        Map<Integer, Integer> inside = new HashMap<>(rows);
        inside.compute(partition, (any, before) -> count == 0 ? null : count);
        return new EventCut(next, inside);
    }

    /** The included rows of the event after {@link #sequence}. */
    int rows(int partition) {
        return rows.getOrDefault(partition, 0);
    }

    List<String> positions() {
        return sequences.entrySet().stream().map(this::position).toList();
    }

    String text() {
        StringJoiner text = new StringJoiner(",");
        sequences.entrySet().forEach(entry -> text.add(position(entry)));
        return text.toString();
    }

    private String position(Map.Entry<Integer, Long> entry) {
        int count = rows(entry.getKey());
        return entry.getKey()
                + ":"
                + (count == 0 ? Long.toString(entry.getValue()) : (entry.getValue() + 1) + "." + count);
    }
}
