package io.windlass.metrics.alerting;

import io.windlass.metrics.alerting.routing.Conditions;
import io.windlass.metrics.promql.SampleSource;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The time in which no node scraped and evaluated for a tenant, before this one began. Thread-safe.
 *
 * <p>A gap lowers counts and rates, and lets series vanish. So an alert does not resolve while the gap may be the
 * reason. A gap delays no firing.
 */
final class EvaluationGap {
    /** The series that the acting node writes. Its value is the time up to which samples have no recent gap. */
    static final String WATERMARK = "ALERTS_WATERMARK";

    /** The label of the watermark of a node that has recently acted alone, and so may have missed targets. */
    private static final String ALONE = "alone";

    /** A gap hardly changes a range of this many times its length. */
    private static final int LENGTHS_MAX = 20;

    /** The time that the first scrape and recording rules may take to follow. */
    private static final long SLACK_MILLIS_MAX = 60_000;

    /** As long as the lookback of queries. */
    private static final long RECENT_MILLIS = TimeUnit.MINUTES.toMillis(5);

    private static final long LENGTH_MILLIS_MAX = TimeUnit.DAYS.toMillis(30);

    /** An alert goes on from imported samples of Prometheus that are at most this old. */
    private static final long IMPORTED_MILLIS = 3_600_000;

    private final long since;
    private volatile long from;

    /** Series that ended up to this time were seen to end. It is later than {@link #from} after two gaps in a row. */
    private volatile long watchedTo;

    /** Has no end if this node acts alone, because it may miss targets, and the samples that go to other nodes. */
    private volatile long to;

    EvaluationGap(long now) {
        this.since = now;
        this.from = now;
        this.watchedTo = now;

        this.to = now;
    }

    /** Finds the start of the gap, and returns the time of the last evaluation before {@code end}. */
    long measure(SampleSource source, long end, SampleBudget budget) {
        // Version 0.3.0 writes no watermark.
        for (String metric : List.of(WATERMARK, "ALERTS")) {
            for (long reach = RECENT_MILLIS; reach < LENGTH_MILLIS_MAX; reach *= 4) {
                Optional<Series> last =
                        lastSamples(source, Labels.of(Labels.METRIC, metric), end - reach, end - 1, budget).stream()
                                .max(Comparator.comparingLong(series -> series.time(0)));
                if (last.isPresent()) {
                    long time = last.get().time(0);
                    long start = metric.equals(WATERMARK)
                            ? Math.min(time, (long) last.get().value(0))
                            : time;
                    from = Math.min(from, start);
                    watchedTo =
                            last.get().labels().get(ALONE).isEmpty() ? evaluatedTo(source, time, end, budget) : from;
                    return time;
                }
            }
        }
        return end;
    }

    /** Rules go on for seconds after the last watermark. Their alerts, ended ones too, show for how long. */
    private static long evaluatedTo(SampleSource source, long markedAt, long end, SampleBudget budget) {
        AtomicLong last = new AtomicLong(markedAt);
        List<Matcher> alerts = Conditions.of(Map.of(Labels.METRIC, "ALERTS"), List.of());
        source.read(alerts, markedAt, end - 1, budget, series -> {
            if (series.size() > 0) {
                last.accumulateAndGet(series.time(series.size() - 1), Math::max);
            }
            budget.releaseSamples();
        });
        return last.get();
    }

    /** The last sample in a range of each series that has these labels and has not ended. */
    static List<Series> lastSamples(SampleSource source, Labels labels, long from, long to, SampleBudget budget) {
        List<Matcher> matchers = Conditions.of(labels.asMap(), List.of());
        List<Series> found = new ArrayList<>();
        source.read(matchers, from, to, budget, series -> {
            int last = series.size() - 1;
            if (last >= 0 && !Series.isStale(series.value(last))) {
                found.add(Series.of(series.labels(), series.time(last), series.value(last)));
            }
            budget.releaseSamples();
        });
        return found;
    }

    /** The starts of the alerts that Prometheus had, moved by the time since its last evaluation. */
    static Map<Labels, Long> imported(SampleSource samples, String alert, long now, SampleBudget budget) {
        Labels wanted = Labels.of(Labels.METRIC, "ALERTS_FOR_STATE", "alertname", alert);
        Map<Labels, Long> starts = new HashMap<>();
        for (Series last : lastSamples(samples, wanted, now - IMPORTED_MILLIS, now, budget)) {
            starts.put(last.labels().withoutMetric(), now - Math.max(0, last.time(0) - (long) (last.value(0) * 1_000)));
        }
        return starts;
    }

    /** Notes that this node acts alone. */
    void leaveOpen() {
        to = Long.MAX_VALUE;
    }

    /** Whether the first scrapes after the gap may still be missing. */
    boolean isFresh(long at) {
        return at - since < SLACK_MILLIS_MAX;
    }

    /** A node that takes over soon after a gap learns of that one too. */
    Series watermark(long now) {
        Labels labels = Labels.of(Labels.METRIC, WATERMARK, ALONE, to > since ? "true" : "");
        return Series.of(labels, now, (double) (from < to && isRecent(now) ? from : now));
    }

    boolean isRecent(long now) {
        return now - to < RECENT_MILLIS;
    }

    /** Whether the gap lies in a range that a rule reads, or has ended one of its series. */
    boolean affects(Supplier<RuleInputs> rule, SampleSource source, long at, SampleBudget budget) {
        long spanMax = LENGTHS_MAX * (since - from);
        if (from >= to || (!isRecent(at) && at - since >= spanMax)) {
            return false;
        }
        RuleInputs inputs = rule.get();
        long range = inputs.rangeMillis;
        if (range > 0 && at - since < Math.min(spanMax, range + Math.min(range, SLACK_MILLIS_MAX))) {
            return true;
        }
        return isRecent(at) && inputs.selectors.stream().anyMatch(selector -> hasLost(source, selector, at, budget));
    }

    /** The series {@code up} of a target counts as lost until its first scrape, since it may have failed in the gap. */
    private boolean hasLost(SampleSource source, List<Matcher> selector, long at, SampleBudget budget) {
        AtomicBoolean hasLost = new AtomicBoolean();
        source.read(selector, from - RECENT_MILLIS, at, budget, series -> {
            int last = series.size() - 1;
            if (last >= 0
                    && series.time(last) <= to
                    && (Series.isStale(series.value(last))
                            ? series.time(last) > watchedTo
                            : series.time(last) <= at - RECENT_MILLIS
                                    || (isFresh(at)
                                            && series.labels().metric().equals("up")
                                            && series.time(last) <= since))) {
                hasLost.set(true);
            }
            budget.releaseSamples();
        });
        return hasLost.get();
    }
}
