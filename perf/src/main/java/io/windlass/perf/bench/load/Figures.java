package io.windlass.perf.bench.load;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Results as {@code key=value} lines in insertion order, with plain decimals and no separators. */
public final class Figures {
    private static final double NANOS_PER_MICRO = 1e3;
    private static final int TENTHS_BELOW = 1_000;

    private final Map<String, String> values = new LinkedHashMap<>();

    public Figures text(String key, String value) {
        values.put(key, value);
        return this;
    }

    public Figures number(String key, long value) {
        return text(key, Long.toString(value));
    }

    /** Adds a number, with one decimal place where that is significant. */
    public Figures number(String key, double value) {
        String form = Math.abs(value) < TENTHS_BELOW ? "%.2f" : "%.0f";
        return text(key, String.format(Locale.ROOT, form, value));
    }

    /** Adds a percentile, converted from the histogram's nanoseconds to microseconds. */
    public Figures micros(String key, Histogram histogram, double percentile) {
        return number(key, histogram.getValueAtPercentile(percentile) / NANOS_PER_MICRO);
    }

    /** Adds the four standard latency figures of a histogram of nanoseconds. */
    public Figures latencies(Histogram histogram) {
        return micros("p50_us", histogram, 50)
                .micros("p99_us", histogram, 99)
                .micros("p999_us", histogram, 99.9)
                .number("max_us", histogram.getMaxValue() / NANOS_PER_MICRO);
    }

    public void print(PrintStream out) {
        values.forEach((key, value) -> out.println(key + "=" + value));
        out.flush();
    }

    public Figures outcomes(Tally tally) {
        return number("accepted", tally.accepted())
                .number("rejected", tally.rejected())
                .number("errors", tally.errors());
    }

    public Figures jdk() {
        return text("jdk", Runtime.version().toString());
    }
}
