package io.windlass.metrics.tsdb;

import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The times at which some targets were up or down, according to their series {@code up}. */
final class TargetHistory {
    /** A sample holds until the next one, or for the lookback of queries. */
    static final long LOOKBACK_MILLIS = 300_000;

    /** The number of targets in each state, from each time on. */
    private final NavigableMap<Long, Integer> up = new TreeMap<>(Map.of(Long.MIN_VALUE, 0));

    private final NavigableMap<Long, Integer> down = new TreeMap<>(Map.of(Long.MIN_VALUE, 0));

    /** Reads the history of the targets that have the labels {@code scope}. */
    TargetHistory(SampleSource store, Labels scope, long fromMillis) {
        List<Matcher> matchers = scope.with(Labels.METRIC, "up").asMap().entrySet().stream()
                .map(label -> Matcher.of(label.getKey(), Matcher.Kind.EQUAL, label.getValue()))
                .toList();
        store.read(matchers, fromMillis - LOOKBACK_MILLIS, Long.MAX_VALUE, new SampleBudget(Long.MAX_VALUE), this::add);
        accumulate(up);
        accumulate(down);
    }

    /** The labels of a series that name its targets. A series without them is about all targets. */
    static Labels scope(Labels series) {
        return series.keep(name -> name.equals("job") || name.equals("instance"));
    }

    private void add(Series target) {
        for (int i = 0; i < target.size(); i++) {
            if (!Series.isStale(target.value(i))) {
                NavigableMap<Long, Integer> changes = target.value(i) == 1 ? up : down;
                long next = i + 1 < target.size() ? target.time(i + 1) : Long.MAX_VALUE;
                change(changes, target.time(i), 1);
                change(changes, Math.min(next, target.time(i) + LOOKBACK_MILLIS), -1);
            }
        }
    }

    private static void change(Map<Long, Integer> changes, long time, int step) {
        if (changes.merge(time, step, Integer::sum) == 0) {
            changes.remove(time);
        }
    }

    private static void accumulate(NavigableMap<Long, Integer> changes) {
        int count = 0;
        for (Map.Entry<Long, Integer> change : changes.entrySet()) {
            count += change.getValue();
            change.setValue(count);
        }
    }

    boolean isAnyUp(long time) {
        return up.floorEntry(time).getValue() > 0;
    }

    boolean areAllUp(long time) {
        return isAnyUp(time) && down.floorEntry(time).getValue() == 0;
    }
}
