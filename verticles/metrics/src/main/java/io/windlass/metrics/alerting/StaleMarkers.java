package io.windlass.metrics.alerting;

import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Ends the series that a tenant's rules no longer write, so that queries drop them at once. */
final class StaleMarkers {

    private final SampleSink store;
    private final Map<String, Set<Labels>> written = new ConcurrentHashMap<>();

    StaleMarkers(SampleSink store) {
        this.store = store;
    }

    /** The sink for one rule; each call carries all series of one evaluation. */
    SampleSink sink(String rule) {
        return (time, samples) -> {
            Map<Labels, Double> all = new HashMap<>(samples);
            written.getOrDefault(rule, Set.of()).forEach(labels -> all.putIfAbsent(labels, Series.STALE_MARKER));
            // Series that the store refuses are not remembered, so its limits bound this map too.
            written.remove(rule);
            if (!all.isEmpty()) {
                store.add(time, all);
            }
            written.put(rule, Set.copyOf(samples.keySet()));
        };
    }

    /** Ends the series of all rules that are not among {@code rules}. */
    void retain(Set<String> rules, long nowMillis) {
        for (String rule : Set.copyOf(written.keySet())) {
            if (!rules.contains(rule)) {
                try {
                    sink(rule).add(nowMillis, Map.of());
                } catch (QueryException refused) {
                    // Without their markers the series end five minutes later; the round goes on.
                }
                written.remove(rule);
            }
        }
    }
}
