package io.windlass.features.queue.state.topic;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import java.util.Optional;
import java.util.Set;

/**
 * The spread topics, which the edge uses to route requests.
 *
 * @param names their hashed ids
 */
public record SpreadTopics(long number, Set<Id128> names) implements SharedTable {
    public static final SpreadTopics NONE = new SpreadTopics(1, Set.of());

    public static SpreadTopics of(SharedTable.Source tables) {
        return Optional.ofNullable(tables.shared(SpreadTopics.class)).orElse(NONE);
    }

    public static Id128 name(Topic.Id topic) {
        return Hashes.ofTenantText(topic.tenant(), topic.topic());
    }

    /** A topic is used only after all logs have it, so a replica that lags must not hide it. */
    @Override
    public boolean needsAllPartitions() {
        return false;
    }

    public boolean has(Topic.Id topic) {
        return !names.isEmpty() && names.contains(name(topic));
    }

    /** The route to the log of a partition. */
    public Route route(Topic.Id topic, int partition) {
        return has(topic) ? topic.route().shifted(partition) : topic.route();
    }

    /** Whether the log with this index may have partitions of a topic. */
    public boolean mayBeIn(Topic.Id topic, int index, int logs) {
        return has(topic) || topic.route().partition(logs).orElseThrow() == index;
    }
}
