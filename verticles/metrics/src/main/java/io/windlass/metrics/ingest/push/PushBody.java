package io.windlass.metrics.ingest.push;

import io.prometheus.metrics.expositionformats.generated.Metrics;
import io.windlass.metrics.ingest.Exposition;
import io.windlass.metrics.ingest.Fields;
import io.windlass.metrics.ingest.MessageParser;
import io.windlass.metrics.ingest.push.PushedGroup.Family;
import io.windlass.metrics.ingest.push.PushedGroup.PushedValue;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Numbers;
import io.windlass.metrics.tsdb.Arrival;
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
 */
@SuppressWarnings("NonCanonicalType") // The canonical names of the messages have the version of their generator.
final class PushBody implements Exposition.Reader {
    private static final List<String> TYPES =
            List.of("counter", "gauge", "summary", "unknown", "histogram", "gaugehistogram");
    private static final List<String> SUFFIXES = List.of("_bucket", "_sum", "_count");

    /** Less than a family or a series adds to its texts in the JSON of a group. */
    private static final int OVERHEAD_CHARS = 20;

    /** The most memory for a byte of a metric: its parser keeps unknown fields, each in a map. */
    private static final int EXPANSION = 256;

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
    static Map<String, Family> read(GroupingKey key, byte[] body, String type, Arrival arrival) {
        PushBody reader = new PushBody(key);
        if (type.startsWith("application/vnd.google.protobuf")) {
            MessageParser parser = new MessageParser(arrival, EXPANSION);
            new Fields(body).delimited(family -> reader.message(family, parser));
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

    private void message(Fields family, MessageParser parser) {
        String name = family.text(Metrics.MetricFamily.NAME_FIELD_NUMBER);
        long type = family.varint(Metrics.MetricFamily.TYPE_FIELD_NUMBER);
        if (type < 0 || type >= TYPES.size()) {
            throw new WireException("the metric " + name + " has an unknown type");
        }
        about(name, "TYPE", TYPES.get((int) type));
        about(name, "HELP", family.text(Metrics.MetricFamily.HELP_FIELD_NUMBER));
        family.each(
                Metrics.MetricFamily.METRIC_FIELD_NUMBER,
                metric -> metric(name, TYPES.get((int) type), parser.parse(metric, Metrics.Metric::parseFrom)));
    }

    private void metric(String name, String type, Metrics.Metric metric) {
        if (metric.hasTimestampMs()) {
            throw timestamped(name);
        }
        Labels labels = labels(name, metric);
        if (type.equals("gauge") && metric.hasGauge()) {
            add(name, labels, metric.getGauge().getValue());
        } else if (type.equals("counter") && metric.hasCounter()) {
            add(name, labels, metric.getCounter().getValue());
        } else if (type.equals("unknown") && metric.hasUntyped()) {
            add(name, labels, metric.getUntyped().getValue());
        } else if (type.equals("summary") && metric.hasSummary()) {
            summary(name, labels, metric.getSummary());
        } else if (type.endsWith("histogram") && metric.hasHistogram()) {
            histogram(name, labels, metric.getHistogram());
        } else {
            throw new WireException(name + " lacks a value of its type");
        }
    }

    private void summary(String name, Labels labels, Metrics.Summary summary) {
        add(name, labels.with(Labels.METRIC, name + "_sum"), summary.getSampleSum());
        add(name, labels.with(Labels.METRIC, name + "_count"), Fields.unsigned(summary.getSampleCount()));
        for (var quantile : summary.getQuantileList()) {
            add(name, labels.with("quantile", Numbers.plain(quantile.getQuantile())), quantile.getValue());
        }
    }

    private void histogram(String name, Labels labels, Metrics.Histogram histogram) {
        double count = observations(histogram.getSampleCountFloat(), histogram.getSampleCount());
        add(name, labels.with(Labels.METRIC, name + "_sum"), histogram.getSampleSum());
        add(name, labels.with(Labels.METRIC, name + "_count"), count);
        Labels buckets = labels.with(Labels.METRIC, name + "_bucket");
        for (var bucket : histogram.getBucketList()) {
            if (bucket.getUpperBound() != Double.POSITIVE_INFINITY) {
                add(
                        name,
                        buckets.with("le", Numbers.plain(bucket.getUpperBound())),
                        observations(bucket.getCumulativeCountFloat(), bucket.getCumulativeCount()));
            }
        }
        add(name, buckets.with("le", "+Inf"), count);
    }

    private static Labels labels(String name, Metrics.Metric metric) {
        Map<String, String> labels = new TreeMap<>(Map.of(Labels.METRIC, name));
        int bytes = 0;
        for (var pair : metric.getLabelList()) {
            if (!pair.getNameBytes().isValidUtf8() || !pair.getValueBytes().isValidUtf8()) {
                throw new WireException("the message has a text that is not UTF-8");
            }
            bytes += pair.getSerializedSize();
            if (bytes > Character.MAX_VALUE
                    || pair.getName().isEmpty()
                    || labels.put(pair.getName(), pair.getValue()) != null) {
                throw new WireException("the labels of " + name + " are too long, unnamed or repeated");
            }
        }
        return Labels.of(labels);
    }

    private static double observations(double fractional, long whole) {
        return fractional > 0 ? fractional : Fields.unsigned(whole);
    }
}
