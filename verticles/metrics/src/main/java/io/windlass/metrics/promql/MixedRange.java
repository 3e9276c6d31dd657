package io.windlass.metrics.promql;

import io.windlass.metrics.promql.series.Histogram;
import io.windlass.metrics.promql.series.Labels;
import java.util.Optional;
import java.util.Set;

/** Functions over ranges of time in which samples are native histograms. */
final class MixedRange {

    /** Functions that treat floats and histograms alike. */
    private static final Set<String> ANY = Set.of(
            "count_over_time",
            "present_over_time",
            "last_over_time",
            "first_over_time",
            "ts_of_first_over_time",
            "ts_of_last_over_time");

    /** Functions whose result is a histogram if all samples are. */
    private static final Set<String> SUMS = Set.of("sum_over_time", "avg_over_time");

    private static final Set<String> RATES = Set.of("rate", "increase", "delta");
    private static final Set<String> LATEST = Set.of("irate", "idelta");
    private static final double MILLIS = 1_000;

    private final String name;
    private final RangeFunctions.RangeFunction function;
    private final NativeHistograms histograms;
    private final Remarks remarks;
    private final int position;

    MixedRange(String name, Context context, int position) {
        this.name = name;
        this.function = RangeFunctions.named(name);
        this.histograms = context.histograms();
        this.remarks = context.remarks();
        this.position = position;
    }

    double over(Window window, RangeSamples points, double first, double second) {
        String metric = points.labels().metric();
        if (LATEST.contains(name) && window.size() > 1) {
            return latest(window, metric);
        }
        int marks = window.histograms();
        if (marks == 0 || ANY.contains(name)) {
            return function.over(window, first, second);
        }
        if (name.equals("changes") || name.equals("resets")) {
            double numbers = function.over(window, first, second);
            return numbers + turns(window);
        }
        boolean isSum = SUMS.contains(name);
        if (isSum || RATES.contains(name) || LATEST.contains(name)) {
            if (marks == window.size()) {
                return isSum ? total(window, metric) : change(window, metric);
            }
            if (isSum || window.size() > 1) {
                mixed(metric);
            }
            return Column.ABSENT;
        }
        if (marks == window.size()) {
            return Column.ABSENT;
        }
        remarks.inform(
                "ignored histograms in a range containing both floats and histograms for"
                        + " metric name "
                        + Labels.quoted(metric),
                position);
        return function.over(window.numbers(), first, second);
    }

    private void mixed(String metric) {
        String message = "encountered a mix of histograms and floats for metric name ";
        remarks.warn(message + Labels.quoted(metric), position);
    }

    /** Counts changes or resets; a switch between float and histogram is a reset. */
    private int turns(Window window) {
        boolean isChange = name.equals("changes");
        int turns = isChange ? 0 : window.turns();
        for (int i = 1; i < window.size(); i++) {
            double before = window.value(i - 1);
            double value = window.value(i);
            if (NativeHistograms.is(before) && NativeHistograms.is(value)) {
                Histogram one = histograms.get(value);
                Histogram other = histograms.get(before);
                turns += (isChange ? !one.isSame(other) : one.isResetAfter(other)) ? 1 : 0;
            }
        }
        return turns;
    }

    private double total(Window window, String metric) {
        int parts = name.equals("sum_over_time") ? 1 : window.size();
        return histograms
                .total(window.copy(), metric, position)
                .map(sum -> histograms.add(sum.dividedBy(parts)))
                .orElse(Column.ABSENT);
    }

    /** The change between the last two samples, either of which may be a float. */
    private double latest(Window window, String metric) {
        int last = window.size() - 1;
        boolean isMark = NativeHistograms.is(window.last());
        if (isMark != NativeHistograms.is(window.value(last - 1))) {
            mixed(metric);
            return Column.ABSENT;
        }
        if (!isMark) {
            return function.over(window, 0, 0);
        }
        Histogram value = histograms.get(window.last());
        Histogram before = histograms.get(window.value(last - 1));
        boolean isRate = name.equals("irate");
        remarkOnUse(isRate, value, before, metric);
        if (isRate && value.isResetAfter(before)) {
            return histograms.add(value.dividedBy(seconds(window, last)).asGauge());
        }
        return difference(value, before, metric)
                .map(one -> histograms.add(isRate ? one.dividedBy(seconds(window, last)) : one))
                .orElse(Column.ABSENT);
    }

    private static double seconds(Window window, int last) {
        return (window.time(last) - window.time(last - 1)) / MILLIS;
    }

    private Optional<Histogram> difference(Histogram value, Histogram before, String metric) {
        return histograms.sum(value, before, -1, "subtraction", metric, position);
    }

    private void remarkOnUse(boolean isCounter, Histogram one, Histogram other, String metric) {
        boolean isWrong = isCounter ? one.isGauge() || other.isGauge() : !one.isGauge() || !other.isGauge();
        if (isWrong) {
            String use = isCounter ? "counter" : "gauge";
            remarks.warn("this native histogram metric is not a " + use + ": " + Labels.quoted(metric), position);
        }
    }

    /** The change over the whole range, as {@link Rates} has it for numbers. */
    private double change(Window window, String metric) {
        if (window.size() < 2) {
            return Column.ABSENT;
        }
        boolean isCounter = !name.equals("delta");
        Histogram first = histograms.get(window.value(0));
        Histogram second = histograms.get(window.value(1));
        // A reset makes the first sample irrelevant, and its buckets with it.
        Histogram before = isCounter && second.isResetAfter(first) ? second.emptied() : first;
        Optional<Histogram> change = difference(histograms.get(window.last()), before, metric);
        for (int i = 1; isCounter && change.isPresent() && i < window.size(); i++) {
            Histogram value = histograms.get(window.value(i));
            remarkOnUse(true, value, before, metric);
            if (value.isResetAfter(before)) {
                change = histograms.sum(change.get(), before, 1, "addition", metric, position);
            }
            before = value;
        }
        remarkOnUse(isCounter, first, histograms.get(window.last()), metric);
        double range = (window.end() - window.start()) / MILLIS;
        double seconds = name.equals("rate") ? range : 1;
        return change.map(one -> one.times(Rates.extension(window, isCounter, first.count(), one.count()) / seconds))
                .map(histograms::add)
                .orElse(Column.ABSENT);
    }
}
