package io.windlass.server.heap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.contract.LentTables;
import io.windlass.kernel.feature.contract.ReachableHeap;
import io.windlass.kernel.table.Ageing;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.Tables;
import io.windlass.server.systems.Features;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs each {@link Lifecycle}, and measures the objects that features, tables and views reach. Ageing tables are left
 * out: the kernel moves their rows to files, whatever the feature does.
 */
@Tag("slow")
@Tag("alone")
class HeapContractTest {
    private static final int ROUNDS = 8;
    private static final int FILLED_ROUNDS = 90;

    /** The tolerance for each round: less than the smallest object and a reference to it. */
    private static final long NOISE_BYTES = 16;

    @BeforeAll
    static void currenciesAreLent() {
        LentTables.lend(new WalletFeature());
    }

    @TestFactory
    Stream<DynamicTest> tenTimesTheRoundsLeaveNoLargerHeap() {
        return forEach(lifecycles().filter(one -> one.after("lasts").isEmpty()), lifecycle -> {
            ScriptedSystems systems = new ScriptedSystems(lifecycle);
            int first = lifecycle.number("warm-up").orElse(0) + ROUNDS;
            int last = first + Math.max(first, 9 * ROUNDS);
            makeAndEnd(systems, lifecycle, 0, first);
            ReachableHeap early = measure(systems);
            Map<String, Long> rows = rows(systems);
            makeAndEnd(systems, lifecycle, first, last);
            ReachableHeap late = measure(systems);
            Map<String, Long> added = rows(systems);
            rows.forEach((table, count) -> added.merge(table, -count, Long::sum));
            added.values().removeIf(count -> count <= 0);
            int left = lifecycle.number("leaves").orElse(0);
            if (left > 0) {
                Features.all().stream()
                        .filter(feature -> !feature.name().equals(lifecycle.feature()))
                        .forEach(other -> other.tables().forEach(type -> added.remove(type.name())));
            }
            long growth = Math.max(late.bytes() - early.bytes(), late.usedBytes() - early.usedBytes());

            assertTrue(
                    added.isEmpty() && growth <= (NOISE_BYTES + left) * (last - first),
                    "rows stay: " + added + "; " + growth + " bytes stay: " + late.growthSince(early));
        });
    }

    @TestFactory
    Stream<DynamicTest> theCountedBytesGrowAsTheHeapDoes() {
        return forEach(lifecycles(), lifecycle -> {
            ScriptedSystems systems = new ScriptedSystems(lifecycle);
            int first = lifecycle.number("warm-up").orElse(0) + ROUNDS;
            for (int round = 1; round <= first; round++) {
                systems.run(lifecycle.after("make"), round);
            }
            ReachableHeap early = measure(systems);
            long before = counted(systems);
            for (int round = 1; round <= FILLED_ROUNDS; round++) {
                systems.run(lifecycle.after("make"), first + round);
            }
            ReachableHeap late = measure(systems);
            long measured = late.bytes() - early.bytes();
            long counted = counted(systems) - before;
            long noise = NOISE_BYTES * FILLED_ROUNDS;

            assertTrue(
                    counted + noise >= measured * 0.8 && counted - noise <= measured * 3,
                    counted + " bytes are counted for " + measured + ": " + late.growthSince(early));
        });
    }

    @TestFactory
    Stream<DynamicTest> roundsWriteEveryTableOrItsFileSaysWhyNot() {
        return Features.all().stream()
                .map(feature -> DynamicTest.dynamicTest(feature.name(), () -> {
                    List<Lifecycle> all = Lifecycle.of(feature.name());
                    Set<String> unreached = feature.tables().stream()
                            .filter(type -> !type.isAgeing())
                            .map(RowType::name)
                            .collect(Collectors.toCollection(TreeSet::new));
                    for (Lifecycle lifecycle : all) {
                        ScriptedSystems systems = new ScriptedSystems(lifecycle);
                        Map<String, Long> before = byTable(systems, Tables::version);
                        makeAndEnd(systems, lifecycle, 0, ROUNDS);
                        Map<String, Long> after = byTable(systems, Tables::version);
                        unreached.removeIf(table -> after.get(table) > before.get(table));
                    }
                    assertEquals(
                            new TreeSet<>(
                                    all.stream().flatMap(Lifecycle::unreached).toList()),
                            unreached);
                }));
    }

    private static void makeAndEnd(ScriptedSystems systems, Lifecycle lifecycle, int done, int last) {
        for (int round = done + 1; round <= last; round++) {
            systems.run(lifecycle.after("make"), round);
            systems.run(lifecycle.after("end"), round);
            if ((last - round) % Math.max(ROUNDS / 2, (last - done) / 20) == 0) {
                outlastRetentions(systems);
            }
        }
    }

    /** The end of one retention may begin the next. */
    private static void outlastRetentions(ScriptedSystems systems) {
        for (int i = 0; i < 4; i++) {
            systems.pass(Duration.ofDays(100));
        }
    }

    private static ReachableHeap measure(ScriptedSystems systems) {
        // The second call finds the tables idle.
        systems.tables().forEach(Tables::trim);
        systems.tables().forEach(Tables::trim);
        return new ReachableHeap(systems.memory(), type -> type.getName().startsWith(Ageing.class.getName()));
    }

    private static long counted(ScriptedSystems systems) {
        return systems.tables().stream()
                .mapToLong(one -> one.memoryBytes() - one.ageing().memoryBytes())
                .sum();
    }

    private static Map<String, Long> rows(ScriptedSystems systems) {
        return byTable(systems, (tables, type) -> tables.committed().rows(type).count());
    }

    private static Map<String, Long> byTable(ScriptedSystems systems, ToLongBiFunction<Tables, RowType<?>> figure) {
        Map<String, Long> sums = new TreeMap<>();
        for (Tables tables : systems.tables()) {
            tables.types().stream()
                    .filter(type -> !type.isAgeing())
                    .forEach(type -> sums.merge(type.name(), figure.applyAsLong(tables, type), Long::sum));
        }
        return sums;
    }

    private static Stream<Lifecycle> lifecycles() {
        return Features.all().stream()
                .flatMap(feature -> Lifecycle.of(feature.name()).stream())
                .filter(one -> !one.after("make").isEmpty()
                        && one.name().matches(System.getProperty("windlass.lifecycle", ".*")));
    }

    private static Stream<DynamicTest> forEach(Stream<Lifecycle> lifecycles, Consumer<Lifecycle> check) {
        return lifecycles.map(one -> DynamicTest.dynamicTest(one.name(), () -> check.accept(one)));
    }
}
