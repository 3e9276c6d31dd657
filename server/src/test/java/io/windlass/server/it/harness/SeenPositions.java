package io.windlass.server.it.harness;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/** The newest position in each partition that some clients have seen. Any thread. */
public final class SeenPositions {
    static final String HEADER = "Windlass-Position";

    private final Map<Integer, Long> newest = new ConcurrentSkipListMap<>();

    /** Forgets all, since a cluster that starts anew may have another history. */
    public void clear() {
        newest.clear();
    }

    void add(Got answer) {
        for (String position : answer.header(HEADER).split(", ?", -1)) {
            if (!position.isEmpty()) {
                String[] halves = position.split(":", 2);
                newest.merge(Integer.valueOf(halves[0]), Long.valueOf(halves[1]), Math::max);
            }
        }
    }

    /** The value of the header, empty before the first position. */
    String header() {
        return newest.entrySet().stream()
                .map(position -> position.getKey() + ":" + position.getValue())
                .collect(Collectors.joining(","));
    }
}
