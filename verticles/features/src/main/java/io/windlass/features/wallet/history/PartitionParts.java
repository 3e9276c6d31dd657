package io.windlass.features.wallet.history;

import io.windlass.kernel.answer.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the results of partitions that are queried concurrently. Each has its own slot, created
 * before the first query and read after the last reply.
 *
 * @param <T> the result of one partition
 */
public final class PartitionParts<T> {
    /** The answer of a partition whose findings were kept for the answer of all. */
    public static final Answer KEPT = Answer.done(out -> {});

    private final List<Place<T>> places = new ArrayList<>();

    /** The slot for one partition's result. */
    static final class Place<T> {
        private final SortedMap<Integer, T> found = new TreeMap<>();

        /** Stores the result of {@code partition}. */
        void keep(int partition, T part) {
            found.put(partition, part);
        }
    }

    /** Adds a slot. */
    Place<T> place() {
        Place<T> place = new Place<>();
        places.add(place);
        return place;
    }

    /** The results by partition number. */
    Map<Integer, T> all() {
        SortedMap<Integer, T> all = new TreeMap<>();
        places.forEach(place -> all.putAll(place.found));
        return all;
    }
}
