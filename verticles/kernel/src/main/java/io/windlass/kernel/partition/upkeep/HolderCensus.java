package io.windlass.kernel.partition.upkeep;

import io.windlass.kernel.feature.HoldingFeature;
import io.windlass.kernel.partition.events.FeatureStates;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.partition.node.PartitionObserver;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.kernel.ports.memory.SystemMemory;
import io.windlass.kernel.record.Tenants;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSample;
import io.windlass.kernel.table.Tables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Estimates the memory of each holder in a partition from samples of its changed tables. A step reads about a thousand
 * rows, whatever the size of the tables. Used on the partition's loop.
 */
final class HolderCensus {
    /** A change by this fraction of the part's limit starts a round at once. */
    private static final int STEPS = 256;

    /** The time between two rounds after smaller changes. */
    private static final long REST_NANOS = 2_000_000_000L;

    private final Tables tables;
    private final Clock clock;
    private final PartitionObserver observer;
    private final long stepBytes;
    private final List<TableCharges<?>> all = new ArrayList<>();
    private final ArrayDeque<TableCharges<?>> due = new ArrayDeque<>();
    private long roundBytes;
    private long restsUntil;

    HolderCensus(FeatureStates hosts, PartMemory memory, Clock clock, PartitionObserver observer) {
        this.tables = hosts.tables();
        this.clock = clock;
        this.observer = observer;
        this.stepBytes = memory.limit() / STEPS;
        this.restsUntil = clock.monotonicNanos();
        for (Hosted<?> hosted : hosts.all()) {
            SystemMemory system = memory.of(hosted.feature().access().system());
            hosted.feature().tables().forEach(type -> all.add(new TableCharges<>(hosted, type, system)));
        }
    }

    /** Takes a step if a round is due; the lasting rows take {@code bytes}, with the {@link SiblingRows}. */
    void step(long bytes, long siblingBytes) {
        double ownShare = 1 - (double) siblingBytes / Math.max(1, bytes);
        if (due.isEmpty() && (Math.abs(bytes - roundBytes) >= stepBytes || clock.monotonicNanos() - restsUntil >= 0)) {
            roundBytes = bytes;
            restsUntil = clock.monotonicNanos() + REST_NANOS;
            due.addAll(all);
        }
        int rows = 0;
        while (rows < TableSample.ROWS && !due.isEmpty()) {
            try {
                rows += due.remove().count(ownShare);
            } catch (RuntimeException bug) {
                observer.requestFailed(bug);
            }
        }
    }

    /** Whether a tenant with rows here passes {@code test}. */
    boolean hasTenant(IntPredicate test) {
        return all.stream().flatMap(table -> table.tenants.stream()).distinct().anyMatch(test::test);
    }

    /** Takes all charges back. */
    void close() {
        all.forEach(table -> table.charge(Map.of()));
    }

    private final class TableCharges<S> {
        private final Hosted<S> hosted;
        private final RowType<?> type;
        private final SystemMemory system;
        private Map<Optional<Holder>, Long> charged = Map.of();
        private List<Integer> tenants = List.of();
        private long version = -1;

        TableCharges(Hosted<S> hosted, RowType<?> type, SystemMemory system) {
            this.hosted = hosted;
            this.type = type;
            this.system = system;
        }

        /** Returns the number of rows that it has read. */
        int count(double ownShare) {
            if (version == tables.version(type)) {
                return 0;
            }
            version = ownShare < 1 ? -1 : tables.version(type);
            Map<Optional<Holder>, Long> found = new LinkedHashMap<>();
            int rows =
                    tables.sample(type, (row, bytes) -> found.merge(holder(row), (long) (bytes * ownShare), Long::sum));
            charge(found);
            return rows;
        }

        private Optional<Holder> holder(Object row) {
            Optional<Holder> named = hosted.feature() instanceof HoldingFeature<S> feature
                    ? feature.holder(hosted.committed(), row)
                    : Optional.empty();
            return named.or(() -> Holder.of(Tenants.of(row)));
        }

        /** Attributes only differences, since other loops read the sums meanwhile. */
        void charge(Map<Optional<Holder>, Long> now) {
            Map<Optional<Holder>, Long> changes = new LinkedHashMap<>();
            charged.forEach((holder, bytes) -> changes.put(holder, -bytes));
            now.forEach((holder, bytes) -> changes.merge(holder, bytes, Long::sum));
            changes.forEach(system::attribute);
            charged = now;
            tenants = now.keySet().stream()
                    .flatMap(Optional::stream)
                    .map(Holder::tenant)
                    .distinct()
                    .toList();
        }
    }
}
