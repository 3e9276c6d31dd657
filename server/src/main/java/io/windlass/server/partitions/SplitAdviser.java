package io.windlass.server.partitions;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.windlass.server.config.GroupKind;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Tells alerts whether a split would relieve this node: it prices the split of a group that nearly fills an event loop
 * or the disk. Used on the loop of the node's partitions.
 */
final class SplitAdviser {
    private static final List<GroupKind> PRICED = List.of(GroupKind.MONEY, GroupKind.LIVE);
    private static final double FULL_SHARE = 0.8;
    static final int PERIOD_LOOKS = 300;

    private final MeterRegistry registry;
    private final Function<GroupKind, Future<Boolean>> helps;
    private final Set<GroupKind> advised = ConcurrentHashMap.newKeySet();
    private long looks;

    /** {@code helps} makes a dry run. */
    SplitAdviser(MeterRegistry registry, Function<GroupKind, Future<Boolean>> helps) {
        this.registry = registry;
        this.helps = helps;
        for (GroupKind kind : PRICED) {
            Gauge.builder("windlass_split_advised", () -> advised.contains(kind) ? 1 : 0)
                    .description("1 if a partition is nearly full and a dry run says that a split helps")
                    .tag("group", kind.groupName())
                    .register(registry);
        }
    }

    /** Call once a second. */
    void look() {
        looks++;
        if (looks % PERIOD_LOOKS != 0) {
            return;
        }
        advised.clear();
        for (GroupKind kind : PRICED) {
            if (isNearlyFull(kind)) {
                helps.apply(kind).onSuccess(isSo -> {
                    if (isSo) {
                        advised.add(kind);
                    }
                });
            }
        }
    }

    /** A split adds no memory. */
    private boolean isNearlyFull(GroupKind kind) {
        return registry.find("windlass_partition_utilization").gauges().stream()
                .filter(share -> !"memory".equals(share.getId().getTag("resource")) && share.value() > FULL_SHARE)
                .anyMatch(
                        share -> GroupKind.having(Integer.parseInt(share.getId().getTag("partition"))) == kind);
    }
}
