package io.windlass.server;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.windlass.edge.disk.DiskBudget;
import io.windlass.edge.http.pages.NodeStatus.RefusedWrites;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.Priority;
import io.windlass.kernel.partition.node.Headroom;
import io.windlass.kernel.partition.node.Headroom.Shortage;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.FreeMemory;
import io.windlass.kernel.ports.memory.Holding;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.config.NodeConfig;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.config.Systems;
import io.windlass.server.partitions.NodePartitions;
import io.windlass.server.replica.ReplicaStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Shows the budgets of memory and disk, and the systems that they refuse. Any thread.
 *
 * @param ofSamples the shortage of the store of samples, which is outside the partitions
 */
record NodeBudget(
        NodeConfig config,
        DiskBudget disk,
        List<Feature<?>> features,
        NodePartitions partitions,
        Supplier<Optional<Shortage>> ofSamples) {
    private static final int HOLDERS_LISTED = 20;

    /** Whether the systems that keep files outside the logs may write. */
    static boolean hasDiskRoom(NodePartitions partitions) {
        return diskShortage(partitions, Priority.NORMAL).isEmpty();
    }

    /**
     * The replicas of money watch the disk for groups that do not exist yet; without one, all do.
     */
    private static Optional<Shortage> diskShortage(NodePartitions partitions, Priority priority) {
        List<Headroom> money = partitions.headrooms(PartitionGroup.MONEY);
        return (money.isEmpty() ? partitions.headrooms() : money)
                .stream().flatMap(room -> room.diskShortage(priority).stream()).findFirst();
    }

    /** The systems that refuse some or all writes on this node. */
    List<RefusedWrites> refused() {
        return config.systems().on().stream()
                .flatMap(system ->
                        shortage(system)
                                .map(why -> new RefusedWrites(system.word(), why.resource(), why.detail()))
                                .stream())
                .toList();
    }

    private Optional<Shortage> shortage(Systems.Name system) {
        Optional<Shortage> outside = system == Systems.Name.METRICS ? ofSamples.get() : Optional.empty();
        return outside.or(() -> features.stream()
                .filter(feature -> system.isNamed(feature.access().system()))
                .flatMap(feature -> shortage(feature).stream())
                .findFirst());
    }

    private Optional<Shortage> shortage(Feature<?> feature) {
        return partitions.headrooms(feature.group()).stream()
                .flatMap(room -> room.diskShortage(feature.priority()).stream())
                .findFirst()
                .or(() -> diskShortage(partitions, feature.priority()))
                .or(() -> memoryShortage(feature));
    }

    private Optional<Shortage> memoryShortage(Feature<?> feature) {
        return config.groups()
                .named(feature.group())
                .flatMap(group -> config.memory()
                        .data(MemoryPart.tablesOf(group.kind()))
                        .of(feature.access().system())
                        .shortage(elsewhere(group)))
                .map(why -> new Shortage(Shortage.MEMORY, why));
    }

    /** The least room that other nodes have for the partitions of a group with a replica here. */
    private FreeMemory elsewhere(PartitionGroup group) {
        return partitions.standings().stream()
                .map(ReplicaStatus::partition)
                .filter(group.numbers()::contains)
                .map(partitions.placement().memory()::elsewhere)
                .reduce(FreeMemory.UNLIMITED, FreeMemory::least);
    }

    /** Writes the members of {@code GET /v1/info}. */
    void write(DocumentWriter out, List<Document> holders) {
        out.texts("systems", config.systems().words());
        out.object("memory", memory -> {
            memory.number("heap_bytes", config.memory().heapBytes());
            memory.number("limit_bytes", config.memory().limit());
            memory.list("parts", pools().stream().map(NodeBudget::part).toList());
            memory.number(
                    "data_bytes",
                    config.memory().data().values().stream()
                            .mapToLong(PartMemory::used)
                            .sum());
            memory.number("data_limit_bytes", config.memory().lasting().limit());
            memory.list("largest_holders", holders);
        });
        out.object("disk", space -> {
            space.number("free_bytes", disk.freeBytes());
            space.number("reserve_bytes", disk.reserveBytes());
        });
        out.list("refusing_writes", refused());
    }

    List<Document> largestHolders() {
        return config.memory().data().values().stream()
                .flatMap(PartMemory::holdings)
                .sorted(Comparator.comparingLong(Holding::bytes).reversed())
                .limit(HOLDERS_LISTED)
                .map(NodeBudget::holder)
                .toList();
    }

    private static Document holder(Holding one) {
        return out -> {
            out.text("system", one.system());
            out.number("tenant", Integer.toUnsignedLong(one.holder().tenant()));
            out.text("kind", one.holder().kind().word());
            out.text("name", one.holder().name());
            out.number("bytes", one.bytes());
            out.text("remedy", one.holder().kind().remedy());
        };
    }

    private static Document part(MemoryPool pool) {
        return out -> {
            out.text("name", pool.name());
            out.number("used_bytes", pool.used());
            out.number("limit_bytes", pool.limit());
            out.number("reserve_bytes", pool.reserve());
        };
    }

    private List<MemoryPool> pools() {
        return config.memory().pools().values().stream()
                .filter(pool -> pool.limit() > 0)
                .toList();
    }

    void register(MeterRegistry registry) {
        for (MemoryPool pool : pools()) {
            Gauge.builder("windlass_memory_used_bytes", pool::used)
                    .description("Memory in use in a part of the budget")
                    .tag("part", pool.name())
                    .register(registry);
            Gauge.builder("windlass_memory_limit_bytes", pool::limit)
                    .description("Limit of a part of the memory budget")
                    .tag("part", pool.name())
                    .register(registry);
        }
        config.memory()
                .data()
                .forEach((part, data) -> Gauge.builder("windlass_memory_utilization", data::utilization)
                        .description(
                                "Data of a part, as a share of the size at which its largest holder can be refused")
                        .tag("part", part.word())
                        .register(registry));
        Gauge.builder("windlass_disk_reserve_bytes", disk::reserveBytes)
                .description("Free disk space that only money may use")
                .register(registry);
        for (Systems.Name system : config.systems().on()) {
            for (String resource : List.of(Shortage.DISK, Shortage.MEMORY)) {
                Gauge.builder("windlass_refusing_writes", () -> lacks(system, resource) ? 1 : 0)
                        .description("1 while a system refuses writes for lack of a resource")
                        .tags("system", system.word(), "resource", resource)
                        .register(registry);
            }
        }
    }

    private boolean lacks(Systems.Name system, String resource) {
        return shortage(system).filter(why -> why.resource().equals(resource)).isPresent();
    }
}
