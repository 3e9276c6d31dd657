package io.windlass.kernel.channel;

import java.util.HashMap;
import java.util.Map;

/**
 * The ties of a partition's rows to those of other partitions, as counters. Rows of several
 * partitions fit together if none needs a higher count than another one has.
 *
 * @param has the counts that this partition has reached
 * @param needs the counts that it knows other partitions to have reached
 */
public record Ties(Map<Counter, Long> has, Map<Counter, Long> needs) {
    /** Ties without a counter, to be filled. */
    public Ties() {
        this(new HashMap<>(), new HashMap<>());
    }

    /**
     * A count that only grows.
     *
     * @param name says what is counted
     * @param owner the partition or channel address that counts
     * @param peer the other end of a channel; 0 if there is none
     */
    public record Counter(String name, int owner, int peer) {}
}
