package io.windlass.metrics.api;

import io.windlass.metrics.alerting.Entries;
import io.windlass.metrics.alertstore.AlertsCommand;
import io.windlass.metrics.alertstore.RetentionRow;
import io.windlass.metrics.config.AlertingException;
import io.windlass.metrics.tsdb.Retention;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Keeps the retention of each tenant on the log; the file of a store is a copy of it. Format 2 had
 * only the files. Its callers are workers, which may wait.
 */
public final class SharedRetention {
    private final Log log;
    private final SampleStores stores;
    private final BooleanSupplier isSource;
    private final AtomicBoolean hasFounded = new AtomicBoolean();
    private final Map<Integer, RetentionRow> known = new HashMap<>();

    /**
     * The log of the group {@code metrics}.
     *
     * @param isFounded whether the group exists
     * @param found begins to create it
     */
    public record Log(Entries entries, BooleanSupplier isFounded, Runnable found) {}

    /**
     * Connects the stores of a node with the log.
     *
     * @param isSource whether this node puts the retentions that only files have on the log
     */
    public SharedRetention(Log log, SampleStores stores, BooleanSupplier isSource) {
        this.log = log;
        this.stores = stores;
        this.isSource = isSource;
    }

    /** Creates the group, once, as soon as {@code canFound}. Any thread; does not wait. */
    public void found(BooleanSupplier canFound) {
        if (!hasFounded.get() && canFound.getAsBoolean() && hasFounded.compareAndSet(false, true)) {
            log.found().run();
        }
    }

    /**
     * Copies the log to the stores; false if it does not answer, and may have another retention.
     */
    public boolean follow() throws IOException {
        if (!log.isFounded().getAsBoolean()) {
            return true;
        }
        try {
            load();
            for (int tenant : isSource.getAsBoolean() ? stores.tenants() : List.<Integer>of()) {
                SampleStore store = stores.of(tenant);
                if (store.isRetentionSet() && !isKnown(tenant)) {
                    submit(tenant, store.retention(), true);
                }
            }
            return true;
        } catch (AlertingException unavailable) {
            return false;
        }
    }

    /**
     * Copies the log to the stores.
     *
     * @throws AlertingException if the log does not answer
     */
    public void load() throws IOException {
        for (RetentionRow row : log.entries().lookUp(0, new RetentionRow.ReadAll(stores.tenants()))) {
            apply(row);
        }
    }

    private synchronized boolean isKnown(int tenant) {
        return known.containsKey(tenant);
    }

    private synchronized void apply(RetentionRow read) throws IOException {
        RetentionRow row = known.merge(read.tenant(), read, (old, next) -> next.version() > old.version() ? next : old);
        Retention wanted = new Retention(row.rawDays(), row.minuteDays(), row.hourDays());
        SampleStore store = stores.of(row.tenant());
        if (!store.isRetentionSet() || !store.retention().equals(wanted)) {
            store.retention(wanted);
        }
    }

    /**
     * Changes the log, and the store of this node.
     *
     * @throws AlertingException if the log refuses it
     */
    void set(int tenant, Retention next) throws IOException {
        submit(tenant, next, false);
        load();
    }

    private void submit(int tenant, Retention next, boolean isFirst) {
        log.entries()
                .retain(new AlertsCommand.SetRetention(
                        tenant, next.rawDays(), next.minuteDays(), next.hourDays(), isFirst));
    }
}
