package io.windlass.metrics.promql;

import io.windlass.metrics.promql.series.BucketCounts;
import io.windlass.metrics.promql.series.Histogram;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A native histogram in a test file: {@code {{schema:0 sum:5 count:4 buckets:[1 2 1]}}}.
 *
 * @param hasHint whether it names a {@code counter_reset_hint}; of these, a node tells {@code
 *     gauge} from the others
 */
record HistogramNotation(Histogram histogram, boolean hasHint) {
    private static final Set<String> NAMES = Set.of(("schema sum count z_bucket z_bucket_w custom_values buckets offset"
                    + " n_buckets n_offset counter_reset_hint")
            .split(" ", -1));
    private static final Pattern MEMBER = Pattern.compile("(\\w+):(\\[[^]]*]|\\S+)");

    static HistogramNotation parse(String text) {
        TreeMap<String, String> members = new TreeMap<>();
        Matcher member = MEMBER.matcher(text);
        while (member.find()) {
            members.put(member.group(1), member.group(2));
        }
        if (!NAMES.containsAll(members.keySet()) || !member.replaceAll("").isBlank()) {
            throw new IllegalArgumentException("no histogram: " + text);
        }
        Histogram.Shape shape = new Histogram.Shape(
                (int) number(members, "schema"),
                number(members, "z_bucket_w"),
                numbers(members.getOrDefault("custom_values", "[]")));
        Histogram histogram = new Histogram(
                shape,
                number(members, "count"),
                number(members, "sum"),
                number(members, "z_bucket"),
                buckets(members, "buckets", "offset"),
                buckets(members, "n_buckets", "n_offset"),
                members.getOrDefault("counter_reset_hint", "").equals("gauge"));
        return new HistogramNotation(histogram, members.containsKey("counter_reset_hint"));
    }

    private static double number(Map<String, String> members, String name) {
        return SeriesNotation.number(members.getOrDefault(name, "0"));
    }

    private static List<Double> numbers(String list) {
        List<Double> numbers = new ArrayList<>();
        for (String word : list.replaceAll("[\\[\\]]", "").strip().split("\\s+", -1)) {
            if (!word.isEmpty()) {
                numbers.add(SeriesNotation.number(word));
            }
        }
        return numbers;
    }

    private static BucketCounts buckets(Map<String, String> members, String name, String offset) {
        TreeMap<Integer, Double> counts = new TreeMap<>();
        int index = (int) number(members, offset);
        for (double count : numbers(members.getOrDefault(name, "[]"))) {
            counts.put(index++, count);
        }
        return BucketCounts.of(counts);
    }

    /** Whether a histogram is this one except for rounding. */
    boolean matches(Histogram found) {
        Histogram expected = histogram;
        return expected.shape().equals(found.shape())
                && (!hasHint || expected.isGauge() == found.isGauge())
                && isNear(expected.count(), found.count())
                && isNear(expected.sum(), found.sum())
                && isNear(expected.zeros(), found.zeros())
                && isNear(expected.positive(), found.positive())
                && isNear(expected.negative(), found.negative());
    }

    private static boolean isNear(BucketCounts expected, BucketCounts found) {
        boolean isNear = expected.size() == found.size();
        for (int i = 0; isNear && i < expected.size(); i++) {
            isNear = expected.index(i) == found.index(i) && isNear(expected.count(i), found.count(i));
        }
        return isNear;
    }

    private static boolean isNear(double expected, double found) {
        return SeriesNotation.isNear(expected, found);
    }
}
