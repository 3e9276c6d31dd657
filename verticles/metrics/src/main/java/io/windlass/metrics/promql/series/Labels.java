package io.windlass.metrics.promql.series;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The labels of a series, sorted by name. A label with an empty value is the same as no label, so
 * none is kept.
 */
public final class Labels implements Comparable<Labels> {

    /** The label that holds the name of the metric. */
    public static final String METRIC = "__name__";

    public static final Labels EMPTY = new Labels(new String[0]);

    /** Alternating names and values. */
    private final String[] pairs;

    private final int hash;

    private Labels(String[] pairs) {
        this.pairs = pairs;
        this.hash = Arrays.hashCode(pairs);
    }

    /** Creates labels from alternating names and values; the last value of a name wins. */
    public static Labels of(String... namesAndValues) {
        Map<String, String> sorted = new TreeMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            sorted.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return of(sorted);
    }

    public static Labels of(Map<String, String> labels) {
        TreeMap<String, String> sorted = new TreeMap<>(labels);
        sorted.values().removeIf(String::isEmpty);
        String[] pairs = new String[2 * sorted.size()];
        int at = 0;
        for (Map.Entry<String, String> label : sorted.entrySet()) {
            pairs[at++] = label.getKey();
            pairs[at++] = label.getValue();
        }
        return pairs.length == 0 ? EMPTY : new Labels(pairs);
    }

    public int size() {
        return pairs.length / 2;
    }

    /** The approximate memory of the labels, if they share their strings' objects with others. */
    public int bytes() {
        int bytes = 40 + Integer.BYTES * pairs.length;
        for (int i = 1; i < pairs.length; i += 2) {
            bytes += pairs[i].length();
        }
        return bytes;
    }

    public String name(int index) {
        return pairs[2 * index];
    }

    public String value(int index) {
        return pairs[2 * index + 1];
    }

    /** The value of a label, empty if there is none. */
    public String get(String name) {
        for (int i = 0; i < pairs.length; i += 2) {
            if (pairs[i].equals(name)) {
                return pairs[i + 1];
            }
        }
        return "";
    }

    public String metric() {
        return get(METRIC);
    }

    /** Returns a copy with a label set; an empty value removes the label. */
    public Labels with(String name, String value) {
        Map<String, String> changed = asMap();
        changed.put(name, value);
        return of(changed);
    }

    /** Keeps the labels whose names satisfy the predicate. */
    public Labels keep(Predicate<String> names) {
        String[] kept = new String[pairs.length];
        int at = 0;
        for (int i = 0; i < pairs.length; i += 2) {
            if (names.test(pairs[i])) {
                kept[at++] = pairs[i];
                kept[at++] = pairs[i + 1];
            }
        }
        if (at == pairs.length) {
            return this;
        }
        return at == 0 ? EMPTY : new Labels(Arrays.copyOf(kept, at));
    }

    public Labels withoutMetric() {
        return keep(name -> !name.equals(METRIC));
    }

    public Map<String, String> asMap() {
        Map<String, String> map = new TreeMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put(pairs[i], pairs[i + 1]);
        }
        return map;
    }

    @Override
    public int compareTo(Labels other) {
        int common = Math.min(pairs.length, other.pairs.length);
        for (int i = 0; i < common; i++) {
            int order = pairs[i].compareTo(other.pairs[i]);
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(pairs.length, other.pairs.length);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Labels labels && hash == labels.hash && Arrays.equals(pairs, labels.pairs);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /** The labels as Prometheus writes them: {@code {job="api", path="/"}}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("{");
        for (int i = 0; i < pairs.length; i += 2) {
            text.append(i == 0 ? "" : ", ").append(pairs[i]).append('=').append(quoted(pairs[i + 1]));
        }
        return text.append('}').toString();
    }

    /** A text in double quotes, as PromQL reads it. */
    public static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
