package io.windlass.metrics.tsdb;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.ports.memory.SystemMemory;
import io.windlass.metrics.promql.series.Labels;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The memory of one store: lasting bytes by their holders, and the cache that a seal frees. Thread-safe. */
public final class SeriesMemory {
    /** Stands for the cache where a holder is expected. */
    static final Holder CACHE = new Holder.Kind("cache", "").of(0, "");

    private static final String REMEDY = "drop labels with many values, or delete series";
    private static final Holder.Kind JOB = new Holder.Kind("job", REMEDY);
    private static final Holder.Kind METRIC = new Holder.Kind("metric", REMEDY);

    /** The tenant holds the series of further names, so a leak of names is one holder too. */
    private static final int HOLDERS_MAX = 2_000;

    private static final int NAME_CHARS_MAX = 100;

    /** A holder with its name, and its entries here and in the system's map. */
    private static final int HOLDER_BYTES = 320;

    /** From this heap on, references take eight bytes. */
    private static final boolean HAS_WIDE_REFERENCES = Runtime.getRuntime().maxMemory() > 32_700L << 20;

    private final SystemMemory system;
    private final MemoryPool caches;
    private final Holder tenant;
    private final Map<Holder, Account> accounts = new HashMap<>();
    private long cached;
    private String lastRefusal = "";
    private boolean isClosed;

    private static final class Account {
        private final Holder holder;
        private long bytes;

        Account(Holder holder) {
            this.holder = holder;
        }
    }

    SeriesMemory(SystemMemory system, MemoryPool caches, int tenant) {
        this.system = system;
        this.caches = caches;
        this.tenant = Holder.of(tenant);
    }

    /** The size on this heap of objects that take {@code bytes} with compressed references. */
    public static int objects(int bytes) {
        return HAS_WIDE_REFERENCES ? bytes * 3 / 2 : bytes;
    }

    /** The bytes of the characters of a string. */
    public static long text(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xFF) {
                return 2L * text.length();
            }
        }
        return text.length();
    }

    /** The job of a series, or else its metric. */
    public synchronized Holder holderOf(Labels labels) {
        String job = labels.get("job");
        String name = job.isEmpty() ? labels.get(Labels.METRIC) : job;
        Holder named = (job.isEmpty() ? METRIC : JOB)
                .of(tenant.tenant(), name.substring(0, Math.min(name.length(), NAME_CHARS_MAX)));
        Account known = accounts.get(named);
        if (known != null) {
            return known.holder;
        }
        return accounts.size() < HOLDERS_MAX ? named : tenant;
    }

    /** Whether {@code holder} may grow. */
    public synchronized boolean admits(Holder holder) {
        if (system.part().admitsAll(FreeMemory.UNLIMITED)) {
            return true;
        }
        Optional<String> refusal = system.refusal(Optional.of(holder), Growth.NEW_ITEM, FreeMemory.UNLIMITED);
        lastRefusal = refusal.orElse(lastRefusal);
        return refusal.isEmpty();
    }

    synchronized String lastRefusal() {
        return lastRefusal;
    }

    /** Counts bytes that all series of the tenant share. */
    void charge(long bytes) {
        charge(tenant, bytes);
    }

    /** Counts bytes, also beyond the limit; negative ones are released. */
    public synchronized void charge(Holder holder, long bytes) {
        if (isClosed || bytes == 0) {
            return;
        }
        if (holder.equals(CACHE)) {
            cached += bytes;
            caches.acquire(bytes);
            return;
        }
        Account account = accounts.computeIfAbsent(holder, Account::new);
        system.charge(holder, account.bytes == 0 ? bytes + HOLDER_BYTES : bytes);
        account.bytes += bytes;
        if (account.bytes == 0) {
            accounts.remove(holder);
            system.charge(holder, -HOLDER_BYTES);
        }
    }

    synchronized long cached() {
        return cached;
    }

    /** Releases everything, and ignores later charges. */
    synchronized void close() {
        charge(CACHE, -cached);
        Map.copyOf(accounts).forEach((holder, account) -> charge(holder, -account.bytes));
        isClosed = true;
    }
}
