package io.windlass.metrics.alerting;

import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Watches the samples that one query reads after a restart or a change of leader. It tells an alert
 * whose cause is gone from one whose samples have a gap.
 */
final class WarmUp implements SampleSource {
    /** After a take-over, no alert ends for lack of samples or of its sender for this long. */
    static final long MILLIS = 5 * 60_000;

    private final SampleSource source;
    private final long takenOverAt;
    private final boolean hasRanges;
    private final Set<String> names;

    /**
     * For each selector: whether all series that agree in {@link #names} are whole, by the names
     * that they have and by their values.
     */
    private final List<Map<Set<String>, Map<Labels, Boolean>>> selectors = new ArrayList<>();

    /**
     * A view of {@code source}.
     *
     * @param names the labels by which series belong to an alert
     */
    WarmUp(SampleSource source, long takenOverAt, String query, Set<String> names) {
        this.source = source;
        this.takenOverAt = takenOverAt;
        this.hasRanges = query.replaceAll("\"[^\"]*\"", "").contains("[");
        this.names = names;
    }

    @Override
    public void read(
            List<Matcher> matchers, long fromMillis, long toMillis, SampleBudget budget, Consumer<Series> reader) {
        Map<Set<String>, Map<Labels, Boolean>> read = new HashMap<>();
        source.read(matchers, fromMillis, toMillis, budget, series -> {
            Labels labels = series.labels().keep(names::contains);
            read.computeIfAbsent(labels.asMap().keySet(), first -> new HashMap<>())
                    .merge(labels, isWhole(series, fromMillis), Boolean::logicalAnd);
            reader.accept(series);
        });
        selectors.add(read);
    }

    /** Whether a series has come back, and fills a range as well as it usually does. */
    private boolean isWhole(Series series, long fromMillis) {
        int last = series.size() - 1;
        if (last < 0 || series.time(last) < takenOverAt || Series.isStale(series.value(last))) {
            return false;
        }
        return !hasRanges
                || (last > 0 && series.time(0) - fromMillis <= 2 * (series.time(last) - series.time(last - 1)));
    }

    /** Whether each selector has found series of the alert with these labels, all of them whole. */
    boolean hasSamplesOf(Labels alert) {
        for (Map<Set<String>, Map<Labels, Boolean>> selector : selectors) {
            List<Boolean> found = new ArrayList<>();
            selector.forEach((own, whole) -> found.add(whole.get(alert.keep(own::contains))));
            if (!found.contains(true) || found.contains(false)) {
                return false;
            }
        }
        return true;
    }
}
