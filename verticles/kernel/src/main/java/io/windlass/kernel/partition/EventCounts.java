package io.windlass.kernel.partition;

import io.windlass.kernel.partition.node.PartitionObserver;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Counts the events of each type in a frame. Optimized for a few types that come in long runs. */
final class EventCounts implements Consumer<String> {
    private static final int USUAL_TYPES = 4;

    private int[] types = new int[USUAL_TYPES];
    private int[] counts = new int[USUAL_TYPES];
    private int size;
    private int at;
    private final Map<String, int[]> business = new HashMap<>();
    private String lastName = "";
    private int[] lastCount = {0};

    /** Counts one event of {@code type}. */
    void add(int type) {
        if (size == 0 || types[at] != type) {
            at = placeOf(type);
        }
        counts[at]++;
    }

    /** Counts one business event. */
    @Override
    public void accept(String name) {
        if (!name.equals(lastName)) {
            lastName = name;
            lastCount = business.computeIfAbsent(name, any -> new int[1]);
        }
        lastCount[0]++;
    }

    /** Reports each type's count to {@code observer}, in order of first occurrence. */
    void tell(PartitionObserver observer) {
        for (int i = 0; i < size; i++) {
            observer.counted(types[i], counts[i]);
        }
        business.forEach((name, count) -> observer.counted(name, count[0]));
    }

    private int placeOf(int type) {
        for (int i = 0; i < size; i++) {
            if (types[i] == type) {
                return i;
            }
        }
        if (size == types.length) {
            types = Arrays.copyOf(types, size * 2);
            counts = Arrays.copyOf(counts, size * 2);
        }
        types[size] = type;
        return size++;
    }
}
