package io.windlass.metrics.alerting;

import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.PartMemory;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Admits alerts or groups by alert name. Each round reads them all, so their number has a limit, which the names share
 * by the rule of the memory pool: the largest stops first, and small ones may overdraw by an eighth.
 */
final class NameCounts {
    /** A name with fewer items is small. */
    private static final int SMALL = 100;

    private final String items;
    private final int limit;
    private final Map<String, Integer> counts = new HashMap<>();
    private int total;

    /** @param items their name in messages, such as {@code alerts} */
    NameCounts(String items, int limit) {
        this.items = items;
        this.limit = limit;
    }

    void add(String name, int count) {
        counts.merge(name, count, Integer::sum);
        total += count;
    }

    /** Counts items that belong to no name. */
    void addUnnamed(int count) {
        total += count;
    }

    /** The reason why {@code name} cannot have a further item. */
    Optional<String> refusal(String name) {
        int count = counts.getOrDefault(name, 0);
        if (total < limit + limit / 8 && count < Math.max(SMALL, PartMemory.largestHolder(limit - total + count))) {
            return Optional.empty();
        }
        return Optional.of("the tenant has " + total + " of " + limit + " " + items + ", so alert \"" + name
                + "\" cannot grow beyond its " + count + ": "
                + (count < SMALL ? "use fewer alert names" : AlertMemory.ALERT.remedy()));
    }

    /** Counts a further item and charges its bytes, or returns the reason why it does not fit. */
    Optional<String> admit(String name, long bytes, AlertMemory memory) {
        Growth growth = counts.getOrDefault(name, 0) < SMALL && memory.isSmall(name) ? Growth.CHANGE : Growth.NEW_ITEM;
        Optional<String> refusal = refusal(name).or(() -> memory.take(name, bytes, growth));
        if (refusal.isEmpty()) {
            add(name, 1);
        }
        return refusal;
    }
}
