package io.windlass.metrics.alerting;

import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.ports.memory.SystemMemory;
import io.windlass.metrics.alertstore.AlertsCommand.Change;
import io.windlass.metrics.alertstore.Entry.Kind;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Counts a tenant's {@link WorkingCopy} in the node's pool: alerts for their names, and the rest for the tenant. The
 * partition counts the rows. Thread-safe.
 */
final class AlertMemory {
    static final Holder.Kind ALERT = new Holder.Kind("alert", "aggregate or narrow its rule");

    /** A parsed entry without its characters, and its places in the maps of the copy. */
    private static final int ENTRY_BYTES = 900;

    private static final int LABEL_BYTES = 100;

    /** A character is in the text, in the parsed entry, and in the newest evaluation. */
    private static final int CHAR_BYTES = 4;

    /** A row without its text, and its index. */
    private static final int ROW_BYTES = 400;

    private static final int SMALL_BYTES = 256 << 10;

    private final SystemMemory pool;
    private final int tenant;
    private Map<Holder, Long> charged = new HashMap<>();

    AlertMemory(SystemMemory pool, int tenant) {
        this.pool = pool;
        this.tenant = tenant;
    }

    static long bytes(Alert alert) {
        int link = alert.generatorUrl() == null ? 0 : alert.generatorUrl().length();
        return entryBytes(alert.rule().length() + link) + bytes(alert.labels()) + bytes(alert.annotations());
    }

    private static long bytes(Map<String, String> labels) {
        long bytes = 0;
        for (Map.Entry<String, String> label : labels.entrySet()) {
            bytes += LABEL_BYTES
                    + (long) CHAR_BYTES
                            * (label.getKey().length() + label.getValue().length());
        }
        return bytes;
    }

    static long entryBytes(long chars) {
        return ENTRY_BYTES + CHAR_BYTES * chars;
    }

    /**
     * Charges {@code bytes}, and half as much for their row, until the next {@link #count}.
     *
     * @return the reason if the pool refuses them
     */
    synchronized Optional<String> take(String name, long bytes, Growth growth) {
        Optional<Holder> holder = Optional.of(ALERT.of(tenant, name));
        Optional<String> refusal = pool.refusal(holder, growth, FreeMemory.UNLIMITED)
                .filter(why -> growth == Growth.NEW_ITEM || !pool.hasReserve(holder, FreeMemory.UNLIMITED));
        if (refusal.isEmpty()) {
            long withRow = bytes + bytes / 2;
            charged.merge(holder.get(), withRow, Long::sum);
            pool.charge(holder.get(), withRow);
        }
        // The pool gives this remedy only to the main holder.
        String alert = "alert \"" + name + "\"";
        return refusal.map(
                why -> why.contains(ALERT.remedy()) ? why : alert + " has no room: " + ALERT.remedy() + "; " + why);
    }

    /** Whether the alerts of a name take so little that they may overdraw a full pool. */
    boolean isSmall(String name) {
        return pool.bytesOf(ALERT.of(tenant, name)) < SMALL_BYTES;
    }

    /** Whether the pool refuses new definitions of the tenant. */
    boolean isFull() {
        return pool.refusal(Optional.of(Holder.of(tenant)), Growth.NEW_ITEM, FreeMemory.UNLIMITED)
                .isPresent();
    }

    /** Replaces all charges by the size of {@code board}, and of the rows that {@code unlogged} will add. */
    synchronized void count(AlertState board, Collection<Change> unlogged) {
        Map<Holder, Long> sizes = new HashMap<>();
        board.alerts.values().forEach(alert -> sizes.merge(ALERT.of(tenant, alert.name()), bytes(alert), Long::sum));
        Holder rest = Holder.of(tenant);
        board.snapshot().texts().forEach((kind, texts) -> {
            if (kind != Kind.ALERT) {
                texts.values().forEach(text -> sizes.merge(rest, entryBytes(text.length()), Long::sum));
            }
        });
        unlogged.forEach(
                change -> sizes.merge(rest, (long) ROW_BYTES + change.text().length(), Long::sum));

        Map<Holder, Long> differences = new HashMap<>(sizes);
        charged.forEach((holder, bytes) -> differences.merge(holder, -bytes, Long::sum));
        differences.forEach(pool::charge);
        charged = sizes;
    }
}
