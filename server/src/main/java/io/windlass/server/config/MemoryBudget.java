package io.windlass.server.config;

import io.windlass.edge.listener.OpenConnections;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One pool of memory, on which all parts draw beyond their reserves. Settings cap a part. Data may fill what the
 * reserves for work in progress leave, and work borrows what data does not use.
 *
 * @param heapBytes the largest heap
 * @param pools one for each part
 * @param lasting the data that cannot be evicted, with the reserves for it
 * @param data the parts that hold data
 */
public record MemoryBudget(
        long heapBytes, Map<MemoryPart, MemoryPool> pools, MemoryPool lasting, Map<MemoryPart, PartMemory> data) {
    /** The rest of the heap is for the code's own objects, snapshots and the garbage collector. */
    static final int BUDGET_PERCENT = 80;

    private static final long CODE_BYTES = 48 << 20;

    /** Two of the largest JSON batches. */
    private static final int REQUESTS_MIN = 8 << 20;

    /** Data keeps this share of the heap, whatever the settings reserve for work. */
    private static final int DATA_PERCENT_MIN = 16;

    /** With less, a partition would refuse a part of the largest batch. */
    private static final int QUEUED_MIN = 7 << 20;

    private static final int WORK_PERCENT_MAX = 70;
    private static final int WHOLE = 100;
    private static final String OTHER_TENANTS = "default";
    private static final Pattern SHARE = Pattern.compile("(\\w+) *= *(100|[1-9][0-9]?) *%?");

    static MemoryBudget of(Settings settings, Systems systems, long heapBytes) {
        Map<MemoryPart, Long> caps = named(settings, heapBytes);
        addReleased(settings, caps);
        long percent = heapBytes / WHOLE;
        Map<MemoryPart, Long> dataReserves = new EnumMap<>(MemoryPart.class);
        Map<MemoryPart, MemoryPool> pools = new EnumMap<>(MemoryPart.class);
        MemoryPool all = root("all parts", limitOf(heapBytes), settings);
        for (MemoryPart part : MemoryPart.values()) {
            long min = part == MemoryPart.REQUESTS ? REQUESTS_MIN : 0;
            long cap =
                    part.isOn(systems) ? caps.getOrDefault(part, Math.max(min, percent * part.capPercent(systems))) : 0;
            long reserve = Math.min(cap, Math.max(min, percent * part.reservePercent));
            if (part.isData()) {
                dataReserves.put(part, reserve);
                caps.put(part, cap);
            } else {
                pools.put(part, all.part(part.word(), caps.containsKey(part) ? cap : reserve, cap));
            }
        }
        MemoryPool lasting = root("data", Math.max(all.free(), percent * DATA_PERCENT_MIN), settings);
        long shared = lasting.limit() - sum(dataReserves.values());
        Map<MemoryPart, PartMemory> data = new EnumMap<>(MemoryPart.class);
        dataReserves.forEach((part, reserve) -> {
            pools.put(part, all.part(part.word(), reserve, Math.min(caps.get(part), reserve + shared)));
            data.put(part, new PartMemory(pools.get(part), lasting));
        });
        return new MemoryBudget(heapBytes, pools, lasting, data);
    }

    private static MemoryPool root(String name, long limit, Settings settings) {
        return settings.list(Setting.MEMORY_TENANTS).isEmpty()
                ? new MemoryPool(name, limit)
                : new MemoryPool(name, limit, tenants(settings));
    }

    private static Map<MemoryPart, Long> named(Settings settings, long heapBytes) {
        Map<String, Integer> percents = percents(settings, Setting.MEMORY_PARTS, "series=20%");
        List<String> words =
                Arrays.stream(MemoryPart.values()).map(MemoryPart::word).toList();
        Map<MemoryPart, Long> bytes = new EnumMap<>(MemoryPart.class);
        percents.forEach((word, percent) -> {
            if (!words.contains(word)) {
                throw new SettingsException("memory.parts has " + word + "; the parts are " + String.join(", ", words));
            }
            bytes.put(MemoryPart.valueOf(word.toUpperCase(Locale.ROOT)), heapBytes / WHOLE * percent);
        });
        long reserved = bytes.keySet().stream()
                .filter(part -> !part.isData())
                .mapToLong(bytes::get)
                .sum();
        if (reserved > heapBytes / WHOLE * WORK_PERCENT_MAX) {
            throw new SettingsException(
                    "memory.parts may reserve at most " + WORK_PERCENT_MAX + "% of the heap for work in progress");
        }
        return bytes;
    }

    /** Adds the parts that settings of released versions give in bytes or connections. */
    private static void addReleased(Settings settings, Map<MemoryPart, Long> bytes) {
        long tables = settings.count(Setting.MEMORY_TABLES);
        if (tables > 0) {
            bytes.putIfAbsent(MemoryPart.MONEY, tables);
            bytes.putIfAbsent(MemoryPart.LIVE, tables / 4);
            bytes.putIfAbsent(MemoryPart.QUEUE, tables / 8);
            bytes.putIfAbsent(MemoryPart.ALERTS, tables / 8);
        }
        if (settings.count(Setting.HTTP_BODIES_BYTES) > 0) {
            long bodies = settings.number(Setting.HTTP_BODIES_BYTES, REQUESTS_MIN, Integer.MAX_VALUE);
            bytes.putIfAbsent(MemoryPart.REQUESTS, bodies);
        }
        long connections = HttpConfig.connections(settings);
        if (connections != HttpConfig.USUAL_CONNECTIONS) {
            bytes.putIfAbsent(MemoryPart.CONNECTIONS, connections * OpenConnections.BYTES_EACH);
        }
    }

    private static IntUnaryOperator tenants(Settings settings) {
        Map<String, Integer> percents = percents(settings, Setting.MEMORY_TENANTS, "7=20%,default=50%");
        for (String tenant : percents.keySet()) {
            if (!tenant.matches("0|[1-9][0-9]{0,8}|" + OTHER_TENANTS)) {
                throw new SettingsException("memory.tenants has " + tenant + ": name a tenant's number, or default");
            }
        }
        int others = percents.getOrDefault(OTHER_TENANTS, WHOLE);
        return tenant -> percents.getOrDefault(Integer.toString(tenant), others);
    }

    private static Map<String, Integer> percents(Settings settings, Setting list, String example) {
        Map<String, Integer> percents = new HashMap<>();
        for (String item : settings.list(list)) {
            Matcher share = SHARE.matcher(item);
            if (!share.matches() || percents.put(share.group(1), Integer.valueOf(share.group(2))) != null) {
                throw new SettingsException(
                        list.key() + " has " + item + ": give each name once, with 1 to 100 percent, like " + example);
            }
        }
        return percents;
    }

    private static long sum(Collection<Long> bytes) {
        return bytes.stream().mapToLong(Long::longValue).sum();
    }

    public MemoryPool pool(MemoryPart part) {
        return pools.get(part);
    }

    public PartMemory data(MemoryPart part) {
        return data.get(part);
    }

    /** The size of the pool in bytes. */
    public long limit() {
        return limitOf(heapBytes);
    }

    /** Below about 500 MB, the rest of the heap would not hold the code's objects beside a tenth for the collector. */
    private static long limitOf(long heapBytes) {
        long fitting = Math.max(heapBytes / 2, heapBytes - heapBytes / 10 - CODE_BYTES);
        return Math.min(heapBytes / WHOLE * BUDGET_PERCENT, fitting);
    }

    /**
     * Narrows {@code usual} to one partition of {@code group}. Money gets half of the commands. The caches of the logs
     * are sized as those shares, so that together they do not grow with the number of partitions.
     */
    Limits limits(Limits usual, PartitionGroup group, Groups groups) {
        PartMemory tables = data(MemoryPart.tablesOf(group.kind()));
        MemoryPool commands = pool(MemoryPart.COMMANDS);
        int others = groups.others().size();
        int ways = others == 0 ? 1 : group.kind() == GroupKind.MONEY ? 2 : 2 * others;
        long queued = commands.limit() / ways / group.partitions();
        return usual.withTables(tables.limit())
                .within(new Limits.Budget(
                        Optional.of(tables),
                        commands,
                        Math.max(QUEUED_MIN, queued),
                        queued,
                        () -> FreeMemory.UNLIMITED,
                        Optional::empty));
    }

    /** The number of connections that their part holds. */
    public int connections() {
        long fitting = pool(MemoryPart.CONNECTIONS).limit() / OpenConnections.BYTES_EACH;
        return (int) Math.min(Integer.MAX_VALUE, Math.max(1, fitting));
    }
}
