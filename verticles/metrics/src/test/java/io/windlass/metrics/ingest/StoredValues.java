package io.windlass.metrics.ingest;

import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Reads what a tenant's store has. */
public record StoredValues(SampleStores stores, int tenant) {
    /** All series, sorted. */
    public List<Series> all() throws IOException {
        Matcher named = Matcher.of(Labels.METRIC, Matcher.Kind.NOT_EQUAL, "");
        return stores.of(tenant).select(List.of(named), 0, Long.MAX_VALUE / 2, new SampleBudget(1 << 30)).stream()
                .sorted(Comparator.comparing(Series::labels))
                .toList();
    }

    /** A line for the newest sample of each series, sorted. */
    public String newest() throws IOException {
        return all().stream().map(StoredValues::line).sorted().collect(Collectors.joining());
    }

    private static String line(Series series) {
        int last = series.size() - 1;
        double value = series.value(last);
        String number = Series.isStale(value) ? "stale" : Numbers.text(value);
        return "%s%s %s\n"
                .formatted(
                        series.labels().metric(),
                        series.labels().withoutMetric(),
                        series.histogram(last).isPresent() ? "histogram" : number);
    }
}
