package io.windlass.perf.bench;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.SampleWrites;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scripts/bench metrics week}, which starts both servers for this command. */
@Command(
        name = "week",
        description = "A graph of a week of 512 counters from a node and from Prometheus, both empty.",
        mixinStandardHelpOptions = true)
final class WeekCommand implements Callable<Integer> {
    private static final String METRIC = "week_cpu_seconds_total";
    private static final String QUERY = "sum by (mode) (rate(" + METRIC + "[5m]))";
    private static final List<String> MODES =
            List.of("idle", "iowait", "irq", "nice", "softirq", "steal", "system", "user");
    private static final int SERIES = 512;
    private static final int CPUS = 8;
    private static final long WEEK_SECONDS = TimeUnit.DAYS.toSeconds(7);
    private static final int SAMPLES = (int) (1_000 * WEEK_SECONDS / SampleWrites.STEP_MILLIS);

    /** Half an hour: Prometheus refuses samples that lie an hour behind its newest one. */
    private static final int SAMPLES_IN_A_REQUEST = 120;

    /** Keeps samples off the start of a range, which Prometheus 2 includes and 3 does not. */
    private static final long PHASE_MILLIS = 7_300;

    private static final double TOLERANCE = 1e-9;
    private static final int WARM_UP_RUNS = 3;
    private static final int QUIET_SECONDS = 3;
    private static final int QUIET_CPU_MILLIS = 150;
    private static final int QUIET_ATTEMPTS = 100;

    @Option(names = "--node", paramLabel = "host:port", required = true, description = "the node")
    private String nodeAddress = "";

    @Option(names = "--node-pid", paramLabel = "N", required = true, description = "its process")
    private long nodePid;

    @Option(names = "--prometheus", paramLabel = "host:port", required = true, description = "the peer")
    private String peerAddress = "";

    @Option(names = "--prometheus-pid", paramLabel = "N", required = true, description = "its process")
    private long peerPid;

    @Option(
            names = "--steps",
            paramLabel = "SECONDS",
            split = ",",
            defaultValue = "600,300",
            description = "steps of the graph; Grafana takes 600 at 1,000 pixels (${DEFAULT-VALUE})")
    private List<Integer> steps = List.of();

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "measured queries for each server and step (${DEFAULT-VALUE})")
    private int runs = 9;

    private final long endSeconds = System.currentTimeMillis() / 600_000 * 600;

    private record Server(String name, String address, long pid) {
        String get(String path) {
            return SamplesCommand.fetch("http://" + address + "/api/v1/" + path, new byte[0]);
        }

        long cpuMillis() {
            return ProcessHandle.of(pid)
                    .flatMap(process -> process.info().totalCpuDuration())
                    .map(Duration::toMillis)
                    .orElseThrow(() -> new BenchException(name + " has no process " + pid));
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        List<Server> servers =
                List.of(new Server("windlass", nodeAddress, nodePid), new Server("prometheus", peerAddress, peerPid));
        write(servers);
        for (Server server : servers) {
            awaitQuiet(server);
            checkStored(server);
        }
        Figures figures = new Figures().number("samples", (long) SERIES * SAMPLES);
        steps.forEach(step -> measure(servers, step, figures));
        figures.print(System.out);
        return 0;
    }

    private void write(List<Server> servers) {
        List<Labels> series = new ArrayList<>();
        for (int i = 0; i < SERIES; i++) {
            int cpu = i / MODES.size();
            series.add(Labels.of(Map.of(
                    Labels.METRIC,
                    METRIC,
                    "instance",
                    "host-" + cpu / CPUS,
                    "cpu",
                    Integer.toString(cpu % CPUS),
                    "mode",
                    MODES.get(i % MODES.size()))));
        }
        SampleWrites writes = new SampleWrites(series, 0);
        long first = 1_000 * (endSeconds - WEEK_SECONDS) + PHASE_MILLIS;
        for (int done = 0; done < SAMPLES; done += SAMPLES_IN_A_REQUEST) {
            byte[] body = writes.next(first + done * SampleWrites.STEP_MILLIS, SAMPLES_IN_A_REQUEST);
            for (Server server : servers) {
                SamplesCommand.fetch("http://" + server.address() + "/api/v1/write", body);
            }
        }
    }

    /** Waits until a server has compacted what it got. */
    private static void awaitQuiet(Server server) throws InterruptedException {
        for (int i = 0; i < QUIET_ATTEMPTS; i++) {
            long before = server.cpuMillis();
            TimeUnit.SECONDS.sleep(QUIET_SECONDS);
            if (server.cpuMillis() - before < QUIET_CPU_MILLIS) {
                return;
            }
        }
        throw new BenchException(server.name() + " stays busy after the writes");
    }

    private void checkStored(Server server) {
        String query = encoded("sum(count_over_time(" + METRIC + "[1w]))");
        String answer = server.get("query?time=" + endSeconds + "&query=" + query);
        if (!answer.contains("\"" + SERIES * SAMPLES + "\"")) {
            throw new BenchException(server.name() + " does not have all samples: " + answer);
        }
    }

    private static String encoded(String query) {
        return URLEncoder.encode(query, StandardCharsets.UTF_8);
    }

    /** The servers take turns, so that both meet the same disturbances. */
    private void measure(List<Server> servers, int step, Figures figures) {
        String path = "query_range?query="
                + encoded(QUERY)
                + "&step="
                + step
                + "&start="
                + (endSeconds - WEEK_SECONDS)
                + "&end="
                + endSeconds;
        String prefix = "step_" + step + "_";
        for (int i = 0; i < WARM_UP_RUNS; i++) {
            int points = compare(servers.get(0).get(path), servers.get(1).get(path));
            figures.number(prefix + "equal_points", points);
        }
        double[][] millis = new double[servers.size()][runs];
        long[] cpuMillis = servers.stream().mapToLong(Server::cpuMillis).toArray();
        for (int run = 0; run < runs; run++) {
            for (int i = 0; i < servers.size(); i++) {
                long start = System.nanoTime();
                servers.get(i).get(path);
                millis[i][run] = (System.nanoTime() - start) / 1e6;
            }
        }
        for (int i = 0; i < servers.size(); i++) {
            String name = prefix + servers.get(i).name();
            Arrays.sort(millis[i]);
            figures.number(name + "_p50_ms", millis[i][runs / 2])
                    .number(name + "_min_ms", millis[i][0])
                    .number(name + "_max_ms", millis[i][runs - 1])
                    .number(name + "_cpu_ms", (servers.get(i).cpuMillis() - cpuMillis[i]) / runs);
        }
        figures.number(prefix + "times_as_fast", millis[1][runs / 2] / millis[0][runs / 2]);
    }

    /** Fails unless both answers have the same points; returns their number. */
    private static int compare(String own, String peer) {
        Map<String, Double> found = points(own);
        Map<String, Double> expected = points(peer);
        if (expected.isEmpty() || !found.keySet().equals(expected.keySet())) {
            throw new BenchException(
                    "the node has " + found.size() + " points, and Prometheus " + expected.size() + " others");
        }
        expected.forEach((point, value) -> {
            if (!(Math.abs(found.get(point) - value) <= TOLERANCE * value)) {
                throw new BenchException(point + " is " + found.get(point) + ", and in Prometheus " + value);
            }
        });
        return found.size();
    }

    private static Map<String, Double> points(String answer) {
        Map<String, Double> points = new TreeMap<>();
        JsonArray result = new JsonObject(answer).getJsonObject("data").getJsonArray("result");
        for (int i = 0; i < result.size(); i++) {
            JsonObject series = result.getJsonObject(i);
            JsonArray values = series.getJsonArray("values");
            for (int j = 0; j < values.size(); j++) {
                JsonArray point = values.getJsonArray(j);
                points.put(
                        series.getJsonObject("metric") + " at " + point.getLong(0), Double.valueOf(point.getString(1)));
            }
        }
        return points;
    }
}
