package io.windlass.edge.stream;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.JsonTemplate;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.partition.Service;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The last event of each partition that a stream has passed. Partitions are named by the index of their tail. */
final class StreamCut {
    /** A client's cut may also name partitions that do not exist, and pages repeat those. */
    private final int[] partitions;

    private final long[] sequences;
    private final int[] places;

    private StreamCut(SortedMap<Integer, Long> positions, List<? extends Service.Frames> tails) {
        partitions = positions.keySet().stream().mapToInt(Integer::intValue).toArray();
        sequences = positions.values().stream().mapToLong(Long::longValue).toArray();
        places = tails.stream()
                .mapToInt(tail -> Arrays.binarySearch(partitions, tail.partition()))
                .toArray();
    }

    /** Parses the cut of a page; empty if it lies inside an event or lacks a partition. */
    static Optional<StreamCut> of(String text, List<? extends Service.Frames> tails) {
        SortedMap<Integer, Long> positions = parse(text);
        // A partition that the first pages have not come to is at its beginning.
        if (Lineage.generation(positions.firstKey()) == 0) {
            tails.stream()
                    .filter(tail -> Lineage.generation(tail.partition()) == 0)
                    .forEach(tail -> positions.putIfAbsent(tail.partition(), 0L));
        }
        return Optional.of(new StreamCut(positions, tails))
                .filter(cut -> !text.contains(".") && Arrays.stream(cut.places).allMatch(place -> place >= 0));
    }

    /** The whole sequences of a cut, by partition. */
    static SortedMap<Integer, Long> parse(String text) {
        SortedMap<Integer, Long> sequences = new TreeMap<>();
        for (String position : text.split(",", -1)) {
            String[] numbers = position.split("[:.]", -1);
            sequences.put(Integer.valueOf(numbers[0]), Long.valueOf(numbers[1]));
        }
        return sequences;
    }

    long sequence(int tail) {
        return sequences[places[tail]];
    }

    void advance(int tail, long sequence) {
        sequences[places[tail]] = Math.max(sequence, sequence(tail));
    }

    /** Whether it is nowhere before {@code others}. */
    boolean reaches(long[] others) {
        for (int tail = 0; tail < others.length; tail++) {
            if (sequence(tail) < others[tail]) {
                return false;
            }
        }
        return true;
    }

    /** Lowers each of {@code others} that is after this cut. */
    void lower(long[] others) {
        for (int tail = 0; tail < others.length; tail++) {
            others[tail] = Math.min(others[tail], sequence(tail));
        }
    }

    /** Appends the text of the cut behind {@code rows} rows of the last event of {@code tail}; 0 stands for all. */
    void write(Sink out, int tail, int rows) {
        for (int i = 0; i < partitions.length; i++) {
            if (i > 0) {
                out.u8(',');
            }
            JsonTemplate.writeDecimal(out, partitions[i], 0);
            JsonTemplate.writeDecimal(out.u8(':'), sequences[i], 0);
            if (rows > 0 && i == places[tail]) {
                JsonTemplate.writeDecimal(out.u8('.'), rows, 0);
            }
        }
    }

    String text() {
        Sink text = new Sink(0);
        write(text, 0, 0);
        return new String(text.toBytes(), StandardCharsets.US_ASCII);
    }
}
