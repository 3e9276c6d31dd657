package io.windlass.server.imports.prometheus;

import io.vertx.core.buffer.Buffer;
import io.windlass.metrics.RemoteRead;
import io.windlass.server.nodeapi.NodeApi;
import io.windlass.server.progress.ProgressBar;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Copies raw samples from a Prometheus to a node, oldest first. It lists the series of each window
 * of time, and reads them in slices of some metrics. A slice that is too large is cut in half.
 */
final class HistoryCopy {
    private static final long WINDOW_MILLIS = 6 * 3_600_000L;

    /** At an interval of 15 seconds, their samples of a window take 13 MB. */
    private static final int SLICE_SERIES = 500;

    private static final int BAD_REQUEST = 400;
    private static final int REASONS_MAX = 20;
    private static final Pattern COUNTED = Pattern.compile("(\\d{1,9}) (samples .*)");

    private final PrometheusServer source;
    private final PatientNode node;
    private final Map<String, RemoteRead> selectors = new LinkedHashMap<>();

    /** By reason: the samples if it begins with that word, or else the requests. */
    private final Map<String, Long> refused = new LinkedHashMap<>();

    private int sliceSeries = SLICE_SERIES;
    private long samples;

    /** Some metrics whose series have the same external labels themselves. */
    private record Slice(RemoteRead read, Set<String> own, List<String> metrics) {}

    HistoryCopy(PrometheusServer source, PatientNode node, List<String> wanted) throws IOException {
        this.source = source;
        this.node = node;
        Map<String, String> external = source.externalLabels();
        for (String selector : wanted.isEmpty() ? List.of("{__name__=~\".+\"}") : wanted) {
            selectors.put(selector, new RemoteRead(selector, external));
        }
    }

    /** The node takes over the scrapes: see {@link RemoteRead#normalize}. */
    void continueInScrapes() throws IOException {
        Map<String, String> types = source.types();
        selectors.values().forEach(read -> read.normalize(types));
    }

    /** The samples that were read and sent. */
    long samples() {
        return samples;
    }

    /** A line for each reason for which the node refused samples. */
    List<String> refusals() {
        List<String> lines = new ArrayList<>();
        refused.forEach((why, count) -> lines.add(
                why.startsWith("samples ") ? count + " " + why : "samples of " + count + " requests: " + why));
        return lines;
    }

    /** The start of the first window in which Prometheus may have samples. */
    long oldestMillis(long toMillis) throws IOException {
        long low = 0;
        long high = toMillis / WINDOW_MILLIS;
        while (low < high) {
            long middle = (low + high) / 2;
            if (source.hasSamplesUntil((middle + 1) * WINDOW_MILLIS - 1)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low * WINDOW_MILLIS;
    }

    /** Copies the samples of a range, with both of its ends. */
    void copy(long fromMillis, long toMillis, Optional<ProgressBar> bar) throws IOException, InterruptedException {
        for (long start = fromMillis; start <= toMillis; ) {
            long end = Math.min(toMillis, (start / WINDOW_MILLIS + 1) * WINDOW_MILLIS - 1);
            try {
                for (Map.Entry<String, RemoteRead> one : selectors.entrySet()) {
                    window(one.getKey(), one.getValue(), start, end);
                }
            } catch (IOException trouble) {
                throw new IOException(
                        trouble.getMessage() + "; go on with --from " + Instant.ofEpochMilli(start), trouble);
            }
            bar.ifPresent(one -> one.show("history", end - fromMillis, toMillis - fromMillis));
            start = end + 1;
        }
    }

    private void window(String selector, RemoteRead read, long from, long to) throws IOException, InterruptedException {
        Map<Set<String>, Map<String, Integer>> counts = new HashMap<>();
        source.series(
                selector,
                from,
                to,
                series -> counts.computeIfAbsent(read.own(series), first -> new TreeMap<>())
                        .merge(series.getOrDefault("__name__", ""), 1, Integer::sum));
        for (Map.Entry<Set<String>, Map<String, Integer>> alike : counts.entrySet()) {
            List<String> metrics = new ArrayList<>();
            int series = 0;
            for (Map.Entry<String, Integer> metric : alike.getValue().entrySet()) {
                if (series > 0 && series + metric.getValue() > sliceSeries) {
                    inParts(new Slice(read, alike.getKey(), metrics), series, from, to);
                    metrics = new ArrayList<>();
                    series = 0;
                }
                metrics.add(metric.getKey());
                series += metric.getValue();
            }
            inParts(new Slice(read, alike.getKey(), metrics), series, from, to);
        }
    }

    /** A metric with more series than a slice takes is read in shorter ranges. */
    private void inParts(Slice slice, int series, long from, long to) throws IOException, InterruptedException {
        long millis = Math.max(1, WINDOW_MILLIS * sliceSeries / series);
        boolean fits = true;
        for (long start = from; start <= to; start += millis) {
            fits &= copy(slice, start, Math.min(to, start + millis - 1));
        }
        sliceSeries = fits ? sliceSeries : Math.max(1, sliceSeries / 2);
    }

    /** Returns whether one response held the slice. */
    private boolean copy(Slice slice, long from, long to) throws IOException, InterruptedException {
        Optional<byte[]> response = source.read(slice.read().request(slice.metrics(), slice.own(), from, to));
        Optional<List<RemoteRead.Write>> writes =
                response.isEmpty() ? Optional.empty() : slice.read().writes(response.get(), slice.own());
        if (writes.isPresent()) {
            for (RemoteRead.Write write : writes.get()) {
                send(write);
            }
            return true;
        }
        if (from == to) {
            throw new IOException(slice.metrics().get(0) + " has too many series: copy it in parts with --match");
        }
        long middle = from + (to - from) / 2;
        copy(slice, from, middle);
        copy(slice, middle + 1, to);
        return false;
    }

    private void send(RemoteRead.Write write) throws IOException, InterruptedException {
        NodeApi.Response answer =
                node.send("POST", "/api/v1/write", "application/x-protobuf", Buffer.buffer(write.body()));
        if (answer.status() == BAD_REQUEST) {
            String why = PatientNode.reason(answer);
            Matcher counted = COUNTED.matcher(why);
            if (counted.matches()) {
                refused.merge(counted.group(2), Long.parseLong(counted.group(1)), Long::sum);
            } else {
                boolean hasLine = refused.containsKey(why) || refused.size() < REASONS_MAX;
                refused.merge(hasLine ? why : "other reasons", 1L, Long::sum);
            }
        } else {
            PatientNode.check("the node refuses samples", answer);
        }
        samples += write.samples();
    }
}
