package io.windlass.metrics.ingest.push;

import io.windlass.metrics.ingest.Exposition;
import io.windlass.metrics.ingest.Fields;
import io.windlass.metrics.ingest.push.PushedGroup.Family;
import io.windlass.metrics.ingest.push.PushedGroup.PushedValue;
import io.windlass.metrics.promql.Labels;
import io.windlass.metrics.promql.Numbers;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.WireException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the metrics of a push: the text format, or delimited messages of {@code
 * io.prometheus.client.MetricFamily}.
 *
 * <pre>
 *   family      1: name | 2: help | 3: type | 4: metrics
 *   metric      1: labels | 2: gauge | 3: counter | 4: summary | 5: untyped | 6: time
 *               | 7: histogram
 *   summary     1: count | 2: sum | 3: quantiles (1: quantile | 2: value)
 *   histogram   1, 4: count | 2: sum | 3: buckets (1, 4: count | 2: upper bound)
 * </pre>
 */
final class PushBody implements Exposition.Reader {
    private static final List<String> TYPES =
            List.of("counter", "gauge", "summary", "unknown", "histogram", "gaugehistogram");
    private static final List<String> SUFFIXES = List.of("_bucket", "_sum", "_count");

    /** Less than a family or a series adds to its texts in the JSON of a group. */
    private static final int OVERHEAD_CHARS = 20;

    private final GroupingKey key;
    private final Map<String, Family> families = new TreeMap<>();
    private long chars;

    private PushBody(GroupingKey key) {
        this.key = key;
    }

    /**
     * The families of a body, with the labels of the grouping key.
     *
     * @param type the header {@code Content-Type} in lower case
     * @throws WireException if it is malformed, too large, or has timestamps
     */
    static Map<String, Family> read(GroupingKey key, byte[] body, String type) {
        PushBody reader = new PushBody(key);
        if (type.startsWith("application/vnd.google.protobuf")) {
            new Fields(body).delimited(reader::message);
        } else {
            new Exposition(new String(body, StandardCharsets.UTF_8), "text/plain", reader).read();
        }
        reader.families.values().removeIf(family -> family.values().isEmpty());
        reader.families.remove(PushedGroup.PUSH_TIME);
        reader.families.remove(PushedGroup.FAILURE_TIME);
        return reader.families;
    }

    @Override
    public void about(String metric, String what, String words) {
        Family old = family(metric);
        if (what.equals("TYPE")) {
            String type = TYPES.contains(words) ? words : "unknown";
            families.put(metric, new Family(type, old.help(), old.values()));
        } else if (what.equals("HELP")) {
            count(words.length());
            families.put(metric, new Family(old.type(), words, old.values()));
        }
    }

    @Override
    public void sample(String series, double value, long timeMillis) {
        if (series.length() > Character.MAX_VALUE) {
            throw new WireException("a series has labels of more than 64 KiB");
        }
        Labels labels = Exposition.labels(series);
        if (timeMillis != -1) {
            throw timestamped(labels.metric());
        }
        add(familyOf(labels.metric()), labels, value);
    }

    private String familyOf(String name) {
        return SUFFIXES.stream()
                .filter(name::endsWith)
                .map(suffix -> name.substring(0, name.length() - suffix.length()))
                .filter(base -> families.containsKey(base) && isComposed(families.get(base)))
                .findFirst()
                .orElse(name);
    }

    private static boolean isComposed(Family family) {
        return family.type().equals("summary") || family.type().endsWith("histogram");
    }

    private Family family(String name) {
        if (!families.containsKey(name)) {
            count(OVERHEAD_CHARS + name.length());
            families.put(name, new Family("unknown", "", new ArrayList<>()));
        }
        return families.get(name);
    }

    private void add(String name, Labels own, double value) {
        if (name.isEmpty()) {
            throw new WireException("a series has no name");
        }
        Family family = family(name);
        Map<String, String> normal = own.asMap();
        Exposition.normalize(family.type(), normal);
        Labels labels = key.over(Labels.of(normal));
        count(OVERHEAD_CHARS + SampleBatch.key(labels).length);
        family.values().add(new PushedValue(labels.asMap(), value));
    }

    private void count(int more) {
        chars += more;
        if (chars > PushedGroup.CHARS_MAX) {
            throw PushedGroup.tooLarge();
        }
    }

    private static WireException timestamped(String name) {
        return new WireException("the metric " + name + " has a timestamp: push it without one");
    }

    private void message(Fields family) {
        String name = family.text(1);
        long type = family.varint(3);
        if (type < 0 || type >= TYPES.size()) {
            throw new WireException("the metric " + name + " has an unknown type");
        }
        about(name, "TYPE", TYPES.get((int) type));
        about(name, "HELP", family.text(2));
        family.each(4, metric -> metric(name, TYPES.get((int) type), metric));
    }

    private void metric(String name, String type, Fields metric) {
        if (metric.bits(6, Fields.VARINT).isPresent()) {
            throw timestamped(name);
        }
        Labels labels = labels(name, metric);
        int field = switch (type) {
            case "gauge" -> 2;
            case "counter" -> 3;
            case "summary" -> 4;
            case "unknown" -> 5;
            default -> 7;
        };
        Fields data = metric.find(field).orElseThrow(() -> new WireException(name + " lacks a value of its type"));
        if (!isComposed(family(name))) {
            add(name, labels, data.decimal(1));
            return;
        }
        add(name, labels.with(Labels.METRIC, name + "_sum"), data.decimal(2));
        add(name, labels.with(Labels.METRIC, name + "_count"), observations(data));
        if (type.equals("summary")) {
            data.each(3, one -> add(name, bound(labels, "quantile", one, 1), one.decimal(2)));
            return;
        }
        Labels bucket = labels.with(Labels.METRIC, name + "_bucket");
        data.each(3, one -> {
            if (one.decimal(2) != Double.POSITIVE_INFINITY) {
                add(name, bound(bucket, "le", one, 2), observations(one));
            }
        });
        add(name, bucket.with("le", "+Inf"), observations(data));
    }

    private static Labels labels(String name, Fields metric) {
        Map<String, String> labels = new TreeMap<>(Map.of(Labels.METRIC, name));
        int[] bytes = {0};
        metric.each(1, pair -> {
            bytes[0] += pair.length();
            if (bytes[0] > Character.MAX_VALUE
                    || pair.text(1).isEmpty()
                    || labels.put(pair.text(1), pair.text(2)) != null) {
                throw new WireException("the labels of " + name + " are too long, unnamed or repeated");
            }
        });
        return Labels.of(labels);
    }

    private static Labels bound(Labels labels, String name, Fields owner, int field) {
        return labels.with(name, Numbers.plain(owner.decimal(field)));
    }

    /** A count is an integer, or a float in field 4. */
    private static double observations(Fields owner) {
        return owner.decimal(4) > 0 ? owner.decimal(4) : Fields.unsigned(owner.varint(1));
    }
}
