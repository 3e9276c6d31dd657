package io.windlass.server.config;

import io.windlass.edge.listener.OpenConnections;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.ports.MemoryPool;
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
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The division of the heap. Parts that the settings name are fixed, and the others share the rest
 * of the budget by their weights.
 *
 * @param heapBytes the largest heap
 * @param pools one for each part
 */
public record MemoryBudget(long heapBytes, Map<MemoryPart, MemoryPool> pools) {
    /** The rest of the heap is for the code's own objects, snapshots and the garbage collector. */
    static final int BUDGET_PERCENT = 80;

    /** Two of the largest JSON batches. */
    private static final int REQUESTS_MIN = 8 << 20;

    /** The parts without a setting keep this share of the heap, whatever released settings say. */
    private static final int REST_PERCENT_MIN = 10;

    /** With less, a partition would refuse a part of the largest batch. */
    private static final int QUEUED_MIN = 7 << 20;

    private static final int WHOLE = 100;
    private static final String OTHER_TENANTS = "default";
    private static final Pattern SHARE = Pattern.compile("(\\w+) *= *(100|[1-9][0-9]?) *%?");

    static MemoryBudget of(Settings settings, Systems systems, long heapBytes) {
        Map<MemoryPart, Long> bytes = named(settings, heapBytes);
        addReleased(settings, bytes);
        bytes.keySet().removeIf(part -> part.weight(systems) == 0);
        if (rest(bytes, MemoryPart.REQUESTS, systems, heapBytes) < REQUESTS_MIN) {
            bytes.putIfAbsent(MemoryPart.REQUESTS, (long) REQUESTS_MIN);
        }
        IntUnaryOperator tenants = tenants(settings);
        Map<MemoryPart, MemoryPool> pools = new EnumMap<>(MemoryPart.class);
        for (MemoryPart part : MemoryPart.values()) {
            long limit = bytes.getOrDefault(part, rest(bytes, part, systems, heapBytes));
            pools.put(
                    part,
                    settings.list(Setting.MEMORY_TENANTS).isEmpty()
                            ? new MemoryPool(part.word(), limit)
                            : new MemoryPool(part.word(), limit, tenants));
        }
        return new MemoryBudget(heapBytes, pools);
    }

    /** The share of {@code part} in the bytes that the fixed parts leave. */
    private static long rest(Map<MemoryPart, Long> fixed, MemoryPart part, Systems systems, long heapBytes) {
        long left = heapBytes / WHOLE * BUDGET_PERCENT - sum(fixed.values());
        int weights = Arrays.stream(MemoryPart.values())
                .filter(one -> !fixed.containsKey(one))
                .mapToInt(one -> one.weight(systems))
                .sum();
        long shared = Math.max(left, heapBytes / WHOLE * REST_PERCENT_MIN);
        return shared / Math.max(1, weights) * part.weight(systems);
    }

    private static Map<MemoryPart, Long> named(Settings settings, long heapBytes) {
        Map<String, Integer> percents = percents(settings, Setting.MEMORY_PARTS, "series=20%");
        int most = BUDGET_PERCENT - REST_PERCENT_MIN;
        if (percents.values().stream().mapToInt(Integer::intValue).sum() > most) {
            throw new SettingsException("memory.parts may name at most " + most + "% of the heap together");
        }
        List<String> words =
                Arrays.stream(MemoryPart.values()).map(MemoryPart::word).toList();
        Map<MemoryPart, Long> bytes = new EnumMap<>(MemoryPart.class);
        percents.forEach((word, percent) -> {
            if (!words.contains(word)) {
                throw new SettingsException("memory.parts has " + word + "; the parts are " + String.join(", ", words));
            }
            bytes.put(MemoryPart.valueOf(word.toUpperCase(Locale.ROOT)), heapBytes / WHOLE * percent);
        });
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
        if (!settings.isDefault(Setting.HTTP_CONNECTIONS)) {
            long connections = HttpConfig.connections(settings);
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

    /** The sum of all limits in bytes. */
    public long limit() {
        return pools.values().stream().mapToLong(MemoryPool::limit).sum();
    }

    /** Narrows {@code usual} to one partition of {@code group}. Money gets half of the commands. */
    Limits limits(Limits usual, PartitionGroup group, Groups groups) {
        MemoryPool tables = pool(MemoryPart.tablesOf(group.kind()));
        MemoryPool commands = pool(MemoryPart.COMMANDS);
        int others = groups.others().size();
        int ways = others == 0 ? 1 : group.kind() == GroupKind.MONEY ? 2 : 2 * others;
        long queued = commands.limit() / ways / group.partitions();
        return usual.withTables(tables.limit() / group.partitions())
                .within(new Limits.Budget(tables, commands, Math.max(QUEUED_MIN, queued)));
    }

    /** The number of connections that their part holds. */
    public int connections() {
        long fitting = pool(MemoryPart.CONNECTIONS).limit() / OpenConnections.BYTES_EACH;
        return (int) Math.min(Integer.MAX_VALUE, Math.max(1, fitting));
    }
}
