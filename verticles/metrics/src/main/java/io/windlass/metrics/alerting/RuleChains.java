package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.rules.Rule;
import io.windlass.metrics.alerting.rules.RuleGroup;
import io.windlass.metrics.promql.QueryResult;
import io.windlass.metrics.promql.QuerySource;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Matchers;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The newest samples that rules of a group have recorded for its other rules. An outside store shows them only after
 * seconds, so the node adds them to the raw samples that it reads. Used by one worker at a time.
 */
final class RuleChains {
    private static final int SERIES_MAX = 10_000;
    private static final long KEPT_MILLIS = 60_000;

    private final RuleGroup group;
    private final Map<Labels, Series> newest = new HashMap<>();

    RuleChains(RuleGroup group) {
        this.group = group;
    }

    private static boolean reads(Rule reader, Rule writer) {
        return writer.recording()
                && reader.expr().contains(writer.record())
                && List.of(reader.expr().split("[^\\w:]+", -1)).contains(writer.record());
    }

    /** Whether a rule reads a metric that its group records. */
    boolean readsRecorded(Rule rule) {
        return group.rules().stream().anyMatch(other -> reads(rule, other));
    }

    /** Notes the samples of a rule, and the end of the other series of {@code before}. */
    void note(Rule rule, long time, Map<Labels, Series> samples, Set<Labels> before) {
        if (group.rules().stream().anyMatch(other -> reads(other, rule))) {
            newest.values().removeIf(old -> time - old.time(0) > KEPT_MILLIS);
            before.forEach(labels -> keep(labels, time, Series.STALE_MARKER));
            samples.forEach((labels, sample) -> keep(labels, time, sample.value(0)));
        }
    }

    private void keep(Labels labels, long time, double value) {
        if (newest.size() < SERIES_MAX || newest.containsKey(labels)) {
            newest.put(labels, Series.of(labels, time, value));
        }
    }

    /** The samples of {@code source} with the newest ones. */
    SampleSource over(SampleSource source) {
        if (newest.isEmpty() || !(source instanceof QuerySource store)) {
            return source;
        }
        return new QuerySource() {
            @Override
            public QueryResult instant(String query, long atMillis, SampleBudget budget) {
                return store.instant(query, atMillis, budget);
            }

            @Override
            public QueryResult range(String query, long from, long to, long step, SampleBudget budget) {
                return store.range(query, from, to, step, budget);
            }

            @Override
            public boolean hasOwnDialect() {
                return store.hasOwnDialect();
            }

            @Override
            public void read(List<Matcher> matchers, long from, long to, SampleBudget budget, Consumer<Series> reader) {
                Map<Labels, Series> added = new HashMap<>(newest);
                added.values()
                        .removeIf(sample -> sample.time(0) < from
                                || sample.time(0) > to
                                || !Matchers.match(matchers, sample.labels()));
                store.read(matchers, from, to, budget, stored -> {
                    Series sample = added.remove(stored.labels());
                    reader.accept(sample == null ? stored : appended(stored, sample));
                });
                added.values().forEach(reader);
            }
        };
    }

    private static Series appended(Series stored, Series sample) {
        int older = (int) Arrays.stream(stored.times())
                .filter(time -> time < sample.time(0))
                .count();
        long[] times = Arrays.copyOf(stored.times(), older + 1);
        double[] values = Arrays.copyOf(stored.values(), older + 1);
        times[older] = sample.time(0);
        values[older] = sample.value(0);
        return stored.with(times, values);
    }
}
