package io.windlass.metrics;

import io.windlass.metrics.ingest.Exposition;
import io.windlass.metrics.ingest.Fields;
import io.windlass.metrics.promql.limits.QueryException;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.promql.syntax.Selectors;
import io.windlass.metrics.remote.Snappy;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.ProtobufBuffer;
import io.windlass.metrics.tsdb.WireException;
import io.windlass.metrics.tsdb.WireReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes requests of Prometheus' remote read, and turns their responses into bodies of
 * remote_write. Samples are copied as bytes, so stale markers and native histograms stay whole.
 *
 * <p>Prometheus adds its external labels to each series that lacks them. A request therefore asks
 * only for series that have the same ones themselves, and the others are taken out again.
 *
 * <pre>
 *   request    1: query (1: start | 2: end | 3: matchers (1: type | 2: name | 3: value))
 *   response   1: result (1: series (1: labels | 2: samples | 4: native histograms))
 * </pre>
 */
public final class RemoteRead {
    /** The largest response, before and after its decompression. */
    public static final int RESPONSE_BYTES_MAX = 32 << 20;

    private static final int WRITE_BYTES = 1 << 20;
    private static final List<String> TYPES = List.of("=", "!=", "=~", "!~");
    private static final int FIRST = Fields.tag(1, Fields.BYTES);

    private final List<Matcher> selector;
    private final Map<String, String> external;

    private Map<String, String> types = Map.of();

    /** A compressed body of remote_write and its number of samples. */
    public record Write(byte[] body, int samples) {}

    /**
     * Prepares to read the series of a selector.
     *
     * @param external the external labels of the Prometheus
     * @throws IOException if the selector is malformed
     */
    public RemoteRead(String selector, Map<String, String> external) throws IOException {
        try {
            this.selector = Selectors.parse(selector);
        } catch (QueryException malformed) {
            throw new IOException(selector + ": " + malformed.getMessage(), malformed);
        }
        this.external = external;
    }

    /**
     * Spells {@code le} and {@code quantile} as scrapes do, so that the copied series go on.
     *
     * @param scraped the type of each metric that Prometheus scrapes
     */
    public void normalize(Map<String, String> scraped) {
        types = scraped;
    }

    /** The names of the external labels that a stored series has itself, with the same value. */
    public Set<String> own(Map<String, String> series) {
        return external.keySet().stream()
                .filter(name -> external.get(name).equals(series.get(name)))
                .collect(Collectors.toSet());
    }

    /** The request for the series of some metrics that have these {@link #own} labels. */
    public byte[] request(Collection<String> metrics, Set<String> own, long fromMillis, long toMillis) {
        ProtobufBuffer query = new ProtobufBuffer();
        query.put(Fields.tag(1, Fields.VARINT)).varint(fromMillis);
        query.put(Fields.tag(2, Fields.VARINT)).varint(toMillis);
        selector.forEach(one -> match(query, one.name(), one.kind().sign(), one.value()));
        external.forEach((name, value) -> match(query, name, own.contains(name) ? "=" : "!=", value));
        String names = metrics.stream().map(RemoteRead::quoted).collect(Collectors.joining("|"));
        match(query, Labels.METRIC, "=~", names);
        return Snappy.compress(
                new ProtobufBuffer().field(FIRST, query.toBytes()).toBytes());
    }

    /** Prometheus reads an equality with an external label as the absence of that label. */
    private void match(ProtobufBuffer query, String name, String sign, String value) {
        boolean isRewritten = sign.equals("=") && external.containsKey(name);
        ProtobufBuffer matcher = new ProtobufBuffer();
        matcher.put(Fields.tag(1, Fields.VARINT)).varint(TYPES.indexOf(isRewritten ? "=~" : sign));
        matcher.field(Fields.tag(2, Fields.BYTES), name);
        matcher.field(Fields.tag(3, Fields.BYTES), isRewritten ? quoted(value) : value);
        query.field(Fields.tag(3, Fields.BYTES), matcher.toBytes());
    }

    private static String quoted(String text) {
        return text.replaceAll("[\\p{Punct}&&[^_:]]", "\\\\$0");
    }

    /**
     * The writes with the samples of a response; empty if it is too large.
     *
     * @throws IOException if it is malformed
     */
    public Optional<List<Write>> writes(byte[] response, Set<String> own) throws IOException {
        try {
            long length = new WireReader(response, 0, response.length).varint();
            if (Math.max(length, response.length) > RESPONSE_BYTES_MAX) {
                return Optional.empty();
            }
            Writes writes = new Writes();
            new Fields(Snappy.decompress(response, Arrival.uncounted()))
                    .each(1, result -> result.each(1, one -> writes.add(labels(one, own), one)));
            writes.flush();
            return Optional.of(writes.all);
        } catch (WireException malformed) {
            throw new IOException("the answer is not one of remote read", malformed);
        }
    }

    private byte[] labels(Fields series, Set<String> own) {
        Map<String, String> all = new LinkedHashMap<>();
        series.each(1, label -> all.put(label.text(1), label.text(2)));
        all.entrySet()
                .removeIf(one -> !own.contains(one.getKey()) && one.getValue().equals(external.get(one.getKey())));
        String metric = all.getOrDefault(Labels.METRIC, "");
        // A recording rule passes on the buckets of the scrapes.
        boolean isRecorded = !types.isEmpty() && metric.contains(":");
        Exposition.normalize(
                isRecorded ? "histogram" : types.getOrDefault(metric.replaceFirst("_bucket$", ""), ""), all);
        ProtobufBuffer labels = new ProtobufBuffer();
        all.forEach((name, value) -> labels.field(
                FIRST,
                new ProtobufBuffer()
                        .field(FIRST, name)
                        .field(Fields.tag(2, Fields.BYTES), value)
                        .toBytes()));
        return labels.toBytes();
    }

    /** Cuts series into messages of about {@link #WRITE_BYTES}. */
    private static final class Writes {
        private final List<Write> all = new ArrayList<>();
        private ProtobufBuffer message = new ProtobufBuffer();
        private int samples;

        /** The start of the open series; 0 if there is none. */
        private int start;

        void add(byte[] labels, Fields series) {
            series.each(2, sample -> add(labels, 2, sample));
            series.each(4, histogram -> add(labels, 4, histogram));
            endSeries();
        }

        private void add(byte[] labels, int field, Fields sample) {
            if (start == 0) {
                start = message.begin(FIRST);
                message.put(labels);
            }
            message.field(Fields.tag(field, Fields.BYTES), sample.toBytes());
            samples++;
            if (message.length() > WRITE_BYTES) {
                flush();
            }
        }

        private void endSeries() {
            if (start > 0) {
                message.end(start);
                start = 0;
            }
        }

        void flush() {
            endSeries();
            if (samples > 0) {
                all.add(new Write(Snappy.compress(message.toBytes()), samples));
            }
            message = new ProtobufBuffer();
            samples = 0;
        }
    }
}
