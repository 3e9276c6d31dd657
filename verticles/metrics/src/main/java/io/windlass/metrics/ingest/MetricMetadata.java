package io.windlass.metrics.ingest;

import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.ports.memory.SystemMemory;
import io.windlass.metrics.tsdb.SeriesMemory;
import io.windlass.metrics.tsdb.WireReader;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The types and help texts of metrics. They stay in memory, since senders repeat them. Thread-safe.
 */
public final class MetricMetadata {
    private static final Holder.Kind HOLDER = new Holder.Kind("metadata", "send fewer metric names");
    private static final int HOURS_KEPT = 24;
    private static final int ENTRY_BYTES = SeriesMemory.objects(264);
    private static final int NAME_CHARS_MAX = 256;
    private static final int HELP_CHARS_MAX = 1_024;
    private static final String[] TYPES = {
        "unknown", "counter", "gauge", "histogram", "gaugehistogram", "summary", "info", "stateset"
    };
    private static final int TYPE = 0x08;
    private static final int NAME = 0x12;
    private static final int HELP = 0x22;
    private static final int UNIT = 0x2A;

    private final Map<Integer, Map<String, Dated>> tenants = new TreeMap<>();

    private final SystemMemory memory;
    private int hour;

    /** An entry, and the hour in which it was last sent. */
    private record Dated(Entry entry, int hour) {}

    /** Keeps entries as long as they fit into {@code memory}. */
    public MetricMetadata(SystemMemory memory) {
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
        Map<String, Dated> all = tenants.computeIfAbsent(tenant, any -> new TreeMap<>());
        Dated old = all.get(metric);
        Dated next = new Dated(entry, hour);
        if (next.equals(old) || metric.length() > NAME_CHARS_MAX) {
            return;
        }
        long more = bytes(metric, entry) - (old == null ? 0 : bytes(metric, old.entry));
        if (more <= 0 || hasRoom(tenant)) {
            memory.charge(holder(tenant), more);
            all.put(metric, next);
        }
    }

    private static Holder holder(int tenant) {
        return HOLDER.of(tenant, "help texts");
    }

    private boolean hasRoom(int tenant) {
        return memory.refusal(Optional.of(holder(tenant)), Growth.NEW_ITEM, FreeMemory.UNLIMITED)
                .isEmpty();
    }

    private static long bytes(String metric, Entry entry) {
        return ENTRY_BYTES + SeriesMemory.text(metric + entry.type() + entry.help() + entry.unit());
    }

    /** Forgets the entries of a tenant if they take more than the memory that is free, or cannot grow. */
    public synchronized void makeRoom(int tenant) {
        if (memory.bytesOf(holder(tenant)) > memory.part().free() || !hasRoom(tenant)) {
            forgetBefore(tenant, Integer.MAX_VALUE);
        }
    }

    /** Forgets the entries that nobody has sent for a day. Called every hour. */
    public synchronized void age() {
        hour++;
        tenants.keySet().forEach(tenant -> forgetBefore(tenant, hour - HOURS_KEPT));
    }

    private void forgetBefore(int tenant, int firstHour) {
        tenants.getOrDefault(tenant, new TreeMap<>()).entrySet().removeIf(one -> {
            boolean isOld = one.getValue().hour < firstHour;
            if (isOld) {
                memory.charge(holder(tenant), -bytes(one.getKey(), one.getValue().entry));
            }
            return isOld;
        });
    }

    public synchronized Entry find(int tenant, String metric) {
        Dated known = tenants.getOrDefault(tenant, Map.of()).get(metric);
        return known == null ? Entry.EMPTY : known.entry;
    }

    /** The entries of one metric, or of all. */
    public synchronized Map<String, Entry> all(int tenant, Optional<String> metric) {
        Map<String, Dated> all = tenants.getOrDefault(tenant, Map.of());
        Map<String, Entry> found = new TreeMap<>();
        if (metric.isEmpty()) {
            all.forEach((name, one) -> found.put(name, one.entry));
        } else if (all.containsKey(metric.get())) {
            found.put(metric.get(), all.get(metric.get()).entry);
        }
        return found;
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
