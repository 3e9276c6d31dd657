package io.windlass.features.queue.state.topic;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.record.Since;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The spread topics, which the edge uses to route requests.
 *
 * @param names their hashed ids
 * @param ranged the ranges of those that use added logs
 */
public record SpreadTopics(
        long number, Set<Id128> names, @Since(4) Optional<Map<Id128, List<Range>>> ranged) implements SharedTable {
    public static final SpreadTopics NONE = new SpreadTopics(1, Set.of(), Optional.empty());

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

    /** None unless the topic uses added logs. */
    public List<Range> ranges(Topic.Id topic) {
        return ranged.map(all -> all.get(name(topic))).orElse(List.of());
    }

    @Override
    public int partitions() {
        return ranged.stream()
                .flatMap(all -> all.values().stream())
                .mapToInt(Range::logs)
                .max()
                .orElse(0);
    }
}
