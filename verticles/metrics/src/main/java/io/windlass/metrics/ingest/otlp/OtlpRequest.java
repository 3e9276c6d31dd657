package io.windlass.metrics.ingest.otlp;

import com.google.protobuf.DiscardUnknownFieldsParser;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.resource.v1.Resource;
import io.windlass.metrics.config.OtlpOptions;
import io.windlass.metrics.ingest.Fields;
import io.windlass.metrics.ingest.MessageParser;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Stores one export request. It walks the envelope in place, so that only one resource and one data point are objects
 * at a time. Not thread-safe.
 */
public final class OtlpRequest {
    private static final String NAME = "service.name";
    private static final String NAMESPACE = "service.namespace";
    private static final String INSTANCE = "service.instance.id";
    private static final Set<String> IDENTIFYING = Set.of(NAME, NAMESPACE, INSTANCE);

    /** Half of the lookback, so that each sample finds one of {@code target_info}. */
    private static final long INFO_MILLIS = 150_000;

    /** Buckets repeat the labels of their point, and points those of their resource. */
    private static final long LABEL_BYTES_MAX = 256L << 20;

    private static final int NAME_CHARS_MAX = 1_024;
    private static final int REASONS_MAX = 10;
    private static final int TIME_BYTES = 80;

    /** Two bytes make an empty exemplar in a point, while two others make an attribute of its resource. */
    private static final int EXPANSION = 64;

    private final RemoteWrite write;
    private final int tenant;
    private final OtlpOptions options;
    private final Arrival arrival;
    private final MessageParser parser;
    private final Set<String> reasons = new LinkedHashSet<>();

    /** The earliest time of the current resource's points in each {@link #INFO_MILLIS}. */
    private final Map<Long, Long> infoTimes = new TreeMap<>();

    /** The labels of the current resource that its points get, unless they have their own. */
    private Map<String, String> promoted = Map.of();

    private long newestMillis;
    private long points;
    private long rejected;
    private long labelBytes;

    /**
     * The partial success of a request.
     *
     * @param message empty if everything is stored
     */
    public record Rejected(long dataPoints, String message) {}

    /** Prepares a request whose memory {@code arrival} counts. */
    public OtlpRequest(RemoteWrite write, int tenant, Arrival arrival, OtlpOptions options) {
        this.options = options;
        this.write = write;
        this.tenant = tenant;
        this.arrival = arrival;
        this.parser = new MessageParser(arrival, EXPANSION);
    }

    /**
     * Stores the data points that have a translation.
     *
     * @throws WireException if the message is malformed; nothing is stored
     */
    public Rejected store(byte[] message) throws IOException {
        RemoteWrite.Refused refused = write.store(
                tenant,
                arrival,
                batch -> new Fields(message)
                        .each(MetricsData.RESOURCE_METRICS_FIELD_NUMBER, one -> resource(one, batch)));
        write.countRefused(rejected);
        refused.reason().ifPresent(reasons::add);
        return new Rejected(Math.min(points, rejected + refused.samples()), String.join("; ", reasons));
    }

    private void resource(Fields all, SampleBatch batch) {
        Resource resource = parser.parse(
                all.message(ResourceMetrics.RESOURCE_FIELD_NUMBER),
                DiscardUnknownFieldsParser.wrap(Resource.parser())::parseFrom);
        Optional<Map<String, String>> target = target(resource);
        infoTimes.clear();
        newestMillis = 0;
        all.each(
                ResourceMetrics.SCOPE_METRICS_FIELD_NUMBER,
                scope -> scope.each(ScopeMetrics.METRICS_FIELD_NUMBER, metric -> metric(metric, target, batch)));
        if (!infoTimes.isEmpty()) {
            target.filter(labels -> !labels.isEmpty()).ifPresent(labels -> info(resource, labels, batch));
        }
    }

    /** The labels {@code job} and {@code instance}; empty if they cannot be made. */
    private Optional<Map<String, String>> target(Resource resource) {
        try {
            promoted = Attributes.labels(Attributes.read(resource.getAttributesList(), options.isPromoted()), options);
            Map<String, String> service = Attributes.read(resource.getAttributesList(), IDENTIFYING::contains);
            Map<String, String> labels = new TreeMap<>();
            if (service.containsKey(NAME)) {
                String prefix = service.containsKey(NAMESPACE) ? service.get(NAMESPACE) + "/" : "";
                labels.put("job", prefix + service.get(NAME));
            }
            if (service.containsKey(INSTANCE)) {
                labels.put("instance", service.get(INSTANCE));
            }
            boolean fits = labels.values().stream().allMatch(one -> one.length() <= NAME_CHARS_MAX);
            return fits ? Optional.of(labels) : Optional.empty();
        } catch (Untranslatable why) {
            return Optional.empty();
        }
    }

    private void info(Resource resource, Map<String, String> target, SampleBatch batch) {
        try {
            Map<String, String> labels = Attributes.labels(
                    Attributes.read(
                            resource.getAttributesList(),
                            key -> options.keepsIdentifying() || !IDENTIFYING.contains(key)),
                    options);
            if (resource.getAttributesList().stream().anyMatch(one -> !IDENTIFYING.contains(one.getKey()))) {
                labels.putAll(target);
                labels.put(Labels.METRIC, "target_info");
                series(Labels.of(labels), batch);
                infoTimes.values().stream().filter(time -> time < newestMillis).forEach(time -> batch.add(time, 1));
                batch.add(newestMillis, 1);
            }
        } catch (Untranslatable why) {
            note("target_info", why);
        }
    }

    private void metric(Fields metric, Optional<Map<String, String>> target, SampleBatch batch) {
        for (PointKind kind : PointKind.values()) {
            metric.find(kind.data).ifPresent(data -> data(metric, kind, data, target, batch));
        }
    }

    private void data(
            Fields metric, PointKind kind, Fields data, Optional<Map<String, String>> target, SampleBatch batch) {
        String given = metric.text(Metric.NAME_FIELD_NUMBER);
        String unit = metric.text(Metric.UNIT_FIELD_NUMBER);
        String type = kind.type(data);
        boolean isLong = given.length() + unit.length() > NAME_CHARS_MAX;
        String name = isLong ? "" : OtlpNames.metric(given, unit, type, options);
        String shown = isLong ? "a metric" : given;
        Optional<String> fault = fault(name, kind.isCumulative(data), target.isPresent());
        if (fault.isPresent()) {
            data.each(Sum.DATA_POINTS_FIELD_NUMBER, point -> reject());
            note(shown, new Untranslatable(fault.get()));
            return;
        }
        write.describe(
                tenant,
                name,
                new MetricMetadata.Entry(type, metric.text(Metric.DESCRIPTION_FIELD_NUMBER), OtlpNames.unit(unit)));
        data.each(Sum.DATA_POINTS_FIELD_NUMBER, point -> {
            try {
                point(name, kind, point, target.orElseThrow(), batch);
            } catch (Untranslatable why) {
                reject();
                note(shown, why);
            }
        });
    }

    private static Optional<String> fault(String name, boolean isCumulative, boolean hasTarget) {
        if (name.isEmpty()) {
            return Optional.of(
                    "a name needs a letter or digit, and with its unit at most " + NAME_CHARS_MAX + " characters");
        }
        if (!isCumulative) {
            return Optional.of("its temporality is not cumulative: set"
                    + " OTEL_EXPORTER_OTLP_METRICS_TEMPORALITY_PREFERENCE=cumulative");
        }
        return hasTarget
                ? Optional.empty()
                : Optional.of("its job or instance has more than " + NAME_CHARS_MAX
                        + " characters, or a promoted attribute makes no label");
    }

    private void point(String name, PointKind kind, Fields fields, Map<String, String> target, SampleBatch batch) {
        DataPoint point = new DataPoint(
                attributes -> {
                    Map<String, String> labels = Attributes.labels(attributes, options);
                    promoted.forEach(labels::putIfAbsent);
                    labels.putAll(target);
                    labels.put(Labels.METRIC, name);
                    return labels;
                },
                batch,
                one -> series(one, batch));
        int before = batch.size();
        Labels all = point.add(kind, parser.parse(fields, kind.points::parseFrom));
        if (kind == PointKind.EXPONENTIAL) {
            count((long) all.bytes() * (batch.size() - before));
        }
        points++;
        long time = point.timeMillis();
        if (!infoTimes.containsKey(time / INFO_MILLIS)) {
            arrival.take(TIME_BYTES);
        }
        infoTimes.merge(time / INFO_MILLIS, time, Math::min);
        newestMillis = Math.max(newestMillis, time);
    }

    private void series(Labels labels, SampleBatch batch) {
        byte[] key = SampleBatch.key(labels);
        count(key.length);
        batch.series(key, 0, key.length);
    }

    private void count(long bytes) {
        labelBytes += bytes;
        if (labelBytes > LABEL_BYTES_MAX) {
            throw new WireException("the labels of all samples have more than 256 MiB: send fewer at a time");
        }
    }

    private void reject() {
        points++;
        rejected++;
    }

    private void note(String metric, Untranslatable why) {
        if (reasons.size() < REASONS_MAX) {
            reasons.add(metric + ": " + why.getMessage());
        }
    }
}
