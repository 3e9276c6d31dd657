package io.windlass.perf.bench;

import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.SampleWrites;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.TargetOption;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code scripts/bench samples}. */
@Command(
        name = "samples",
        description = "remote_write and a range query; --target may be a peer.",
        mixinStandardHelpOptions = true)
final class SamplesCommand implements Runnable {
    private static final int BATCH = 1_000;
    private static final int CONNECTIONS = 4;
    private static final int WARM_UP_ROUNDS = 40;
    private static final int ROUNDS_IN_AN_HOUR = 240;

    private static final long VISIBLE_NANOS = TimeUnit.SECONDS.toNanos(60);

    @Mixin
    private TargetOption target;

    @Option(names = "--agents", paramLabel = "N", description = "senders of 1,000 series each (${DEFAULT-VALUE})")
    private int agents = 100;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "measured samples of each series, up to 180 (${DEFAULT-VALUE})")
    private int rounds = 60;

    @Option(names = "--queries", paramLabel = "N", description = "measured range queries (${DEFAULT-VALUE})")
    private int queries = 50;

    private final long endMillis = System.currentTimeMillis() / 1_000 * 1_000;

    @Override
    public void run() {
        target.measure(this::measure);
    }

    private Figures measure(Subject subject) {
        String api = "http://" + subject.address() + "/api/v1/";
        Figures figures = new Figures();
        // Each call has series of its own, so that a server can be measured again.
        String written = "m" + endMillis + "_total";
        String queried = "q" + endMillis + "_total";
        // Write the past hour first: Prometheus refuses samples far behind its newest one.
        write(api, requests(List.of(new SampleWrites(queried, 0, BATCH)), ROUNDS_IN_AN_HOUR, 0));
        List<SampleWrites> senders = IntStream.range(0, agents)
                .mapToObj(agent -> new SampleWrites(written, agent * BATCH, BATCH))
                .toList();
        write(api, requests(senders, WARM_UP_ROUNDS, rounds));
        List<List<byte[]>> measured = requests(senders, rounds, 0);
        long start = System.nanoTime();
        write(api, measured);
        figures.number("samples_per_s", 1e9 * agents * BATCH * rounds / (System.nanoTime() - start));
        awaitStored(api, written, (long) agents * BATCH * (WARM_UP_ROUNDS + rounds));
        awaitStored(api, queried, (long) BATCH * ROUNDS_IN_AN_HOUR);
        queryMillis(api, queried);
        Optional<Double> before = subject.cpuSeconds();
        figures.number("query_p50_ms", queryMillis(api, queried));
        before.ifPresent(seconds ->
                figures.number("query_cpu_ms", 1e3 * (subject.cpuSeconds().orElseThrow() - seconds) / queries));
        return figures;
    }

    /** Builds the request bodies for each connection; {@code later} more rounds lead up to now. */
    private List<List<byte[]>> requests(List<SampleWrites> senders, int count, int later) {
        List<List<byte[]>> connections =
                Stream.<List<byte[]>>generate(ArrayList::new).limit(CONNECTIONS).toList();
        for (int left = later + count - 1; left >= later; left--) {
            long time = endMillis - left * SampleWrites.STEP_MILLIS;
            for (int i = 0; i < senders.size(); i++) {
                connections.get(i % CONNECTIONS).add(senders.get(i).next(time));
            }
        }
        return connections;
    }

    private static void write(String api, List<List<byte[]>> connections) {
        List<CompletableFuture<Void>> sending = new ArrayList<>();
        for (List<byte[]> bodies : connections) {
            sending.add(CompletableFuture.runAsync(
                    () -> bodies.forEach(body -> fetch(api + "write", body)), task -> new Thread(task).start()));
        }
        sending.forEach(CompletableFuture::join);
    }

    /** Fails unless the server has every sample. Some servers show them after a delay. */
    private void awaitStored(String api, String metric, long samples) {
        String url = api + "query?query=sum(count_over_time(" + metric + "%5B2h%5D))&time=" + endMillis / 1_000;
        long start = System.nanoTime();
        while (!fetch(url, new byte[0]).contains("\"" + samples + "\"")) {
            if (System.nanoTime() - start > VISIBLE_NANOS) {
                throw new BenchException("the server does not have " + samples + " samples of " + metric);
            }
        }
    }

    /** The median time of the query. */
    private double queryMillis(String api, String metric) {
        long end = endMillis / 1_000;
        String url = api
                + "query_range?query=sum+by+(host)+(rate("
                + metric
                + "%5B1m%5D))&step=15&start="
                + (end - 3_600)
                + "&end="
                + end;
        long[] nanos = new long[queries];
        for (int i = 0; i < nanos.length; i++) {
            long start = System.nanoTime();
            fetch(url, new byte[0]);
            nanos[i] = System.nanoTime() - start;
        }
        Arrays.sort(nanos);
        return nanos[queries / 2] / 1e6;
    }

    /** Posts a remote_write body, or gets {@code url} if the body is empty. */
    static String fetch(String url, byte[] body) {
        try {
            URLConnection http = URI.create(url).toURL().openConnection();
            if (body.length > 0) {
                http.setDoOutput(true);
                http.setRequestProperty("Content-Type", "application/x-protobuf");
                http.setRequestProperty("Content-Encoding", "snappy");
                http.getOutputStream().write(body);
            }
            try (InputStream answer = http.getInputStream()) {
                return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException failure) {
            throw new BenchException(url + " failed: " + failure.getMessage(), failure);
        }
    }
}
