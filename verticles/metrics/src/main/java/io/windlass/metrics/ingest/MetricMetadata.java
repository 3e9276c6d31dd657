package io.windlass.metrics.ingest;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.tsdb.WireReader;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The types and help texts of metrics. They stay in memory, since senders repeat them. Thread-safe.
 */
public final class MetricMetadata {
    private static final int METRICS_MAX = 50_000;
    private static final int ENTRY_BYTES = 200;
    private static final int NAME_CHARS_MAX = 256;
    private static final int HELP_CHARS_MAX = 1_024;
    private static final String[] TYPES = {
        "unknown", "counter", "gauge", "histogram", "gaugehistogram", "summary", "info", "stateset"
    };
    private static final int TYPE = 0x08;
    private static final int NAME = 0x12;
    private static final int HELP = 0x22;
    private static final int UNIT = 0x2A;

    private final Map<Integer, Map<String, Entry>> tenants = new TreeMap<>();

    private final MemoryPool memory;

    /** Keeps entries as long as they fit into {@code memory}. */
    public MetricMetadata(MemoryPool memory) {
        this.memory = memory;
    }

    /** The description of a metric. */
    public record Entry(String type, String help, String unit) {
        static final Entry EMPTY = new Entry("unknown", "", "");

        public Entry {
            type = cut(type, NAME_CHARS_MAX);
            help = cut(help, HELP_CHARS_MAX);
            unit = cut(unit, NAME_CHARS_MAX);
        }

        private static String cut(String text, int charsMax) {
            return text.substring(0, Math.min(text.length(), charsMax));
        }
    }

    public synchronized void put(int tenant, String metric, Entry entry) {
        Map<String, Entry> all = tenants.computeIfAbsent(tenant, any -> new TreeMap<>());
        boolean hasRoom = all.size() < METRICS_MAX || all.containsKey(metric);
        long more = bytes(metric, entry) - (all.containsKey(metric) ? bytes(metric, all.get(metric)) : 0);
        MemoryPool share = memory.ofTenant(tenant);
        if (hasRoom && metric.length() <= NAME_CHARS_MAX && more <= Math.max(0, share.free())) {
            share.acquire(more);
            all.put(metric, entry);
        }
    }

    private static long bytes(String metric, Entry entry) {
        return (long) ENTRY_BYTES
                + metric.length()
                + entry.type().length()
                + entry.help().length()
                + entry.unit().length();
    }

    /** Forgets the entries of a tenant if they take half of its share or more. */
    public synchronized void makeRoom(int tenant) {
        MemoryPool share = memory.ofTenant(tenant);
        if (share.used() >= share.limit() / 2) {
            tenants.remove(tenant);
            share.release(share.used());
        }
    }

    public synchronized Entry find(int tenant, String metric) {
        return tenants.getOrDefault(tenant, Map.of()).getOrDefault(metric, Entry.EMPTY);
    }

    /** The entries of one metric, or of all. */
    public synchronized Map<String, Entry> all(int tenant, Optional<String> metric) {
        Map<String, Entry> all = tenants.getOrDefault(tenant, Map.of());
        if (metric.isEmpty()) {
            return new TreeMap<>(all);
        }
        Entry entry = all.get(metric.get());
        return entry == null ? Map.of() : Map.of(metric.get(), entry);
    }

    /** Reads a metadata entry of remote_write. */
    void read(int tenant, WireReader in) {
        String name = "";
        Entry entry = Entry.EMPTY;
        while (in.hasNext()) {
            int tag = in.tag();
            switch (tag) {
                case TYPE -> {
                    long type = in.varint();
                    String word = type >= 0 && type < TYPES.length ? TYPES[(int) type] : TYPES[0];
                    entry = new Entry(word, entry.help(), entry.unit());
                }
                case NAME -> name = in.text();
                case HELP -> entry = new Entry(entry.type(), in.text(), entry.unit());
                case UNIT -> entry = new Entry(entry.type(), entry.help(), in.text());
                default -> in.skip(tag);
            }
        }
        if (!name.isEmpty()) {
            put(tenant, name, entry);
        }
    }
}
