package io.windlass.perf.bench;

import io.vertx.core.json.JsonObject;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.Figures;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.NumberedScript;
import io.windlass.perf.bench.load.RequestRate;
import io.windlass.perf.bench.load.Scratch;
import io.windlass.perf.bench.load.Script;
import io.windlass.perf.bench.load.Subject;
import io.windlass.perf.bench.load.Tally;
import io.windlass.perf.bench.sizes.ActiveSeries;
import io.windlass.perf.bench.sizes.Dataset;
import io.windlass.perf.bench.sizes.DelayedMessages;
import io.windlass.perf.bench.sizes.FailedJobs;
import io.windlass.perf.bench.sizes.ListedBusinesses;
import io.windlass.perf.bench.sizes.OpenAccounts;
import io.windlass.perf.bench.sizes.RankedPlayers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code scripts/bench sizes}. */
@Command(
        name = "sizes",
        description = {
            "Fills a node that has default settings, one system at a time.",
            "Tells the heap for an item, the time of a restart and the p99 of a request, at a tenth and at the whole."
        },
        mixinStandardHelpOptions = true)
final class SizesCommand implements Runnable {
    private static final RequestRate RATE = new RequestRate(500);
    private static final long WARM_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long MEASURED_NANOS = TimeUnit.SECONDS.toNanos(4);
    private static final int CONNECTIONS = 8;

    /** Some meters follow the data every few seconds, and series load after the node is ready. */
    private static final long METER_NANOS = TimeUnit.SECONDS.toNanos(100);

    @Parameters(paramLabel = "DATASET", description = "some of ${DEFAULT-VALUE}")
    private List<String> names = List.of("accounts", "players", "businesses", "series", "delayed", "dead-letters");

    @Option(names = "--scale", paramLabel = "X", description = "a multiple of the usual sizes (${DEFAULT-VALUE})")
    private double scale = 1;

    @Option(names = "--until-full", description = "fills until the node refuses, and tells the share of the heap")
    private boolean isUntilFull;

    @Override
    public void run() {
        names.forEach(SizesCommand::dataset);
        for (String name : names) {
            if (isUntilFull) {
                fill(name, dataset(name));
            } else {
                measure(name, dataset(name));
            }
        }
    }

    private static Dataset dataset(String name) {
        return switch (name) {
            case "accounts" -> new OpenAccounts();
            case "players" -> new RankedPlayers();
            case "businesses" -> new ListedBusinesses();
            case "series" -> new ActiveSeries();
            case "delayed" -> new DelayedMessages();
            case "dead-letters" -> new FailedJobs();
            default -> throw new BenchException("there is no dataset " + name + ": see --help");
        };
    }

    private void measure(String name, Dataset data) {
        int tenth = Math.max(1, (int) (data.size() * scale / 10 / Dataset.BATCH)) * Dataset.BATCH;
        try (Scratch scratch = Scratch.make()) {
            Subject node = Subject.startIn(scratch.path());
            try {
                long emptyBytes = liveHeapBytes(node);
                int items = 0;
                for (int wanted : List.of(tenth, 10 * tenth)) {
                    long start = System.nanoTime();
                    data.add(node, items, wanted);
                    items = wanted;
                    Figures figures = new Figures()
                            .text("dataset", name)
                            .number("items", items)
                            .number("fill_s", secondsSince(start));
                    requireAll(node, data, items);
                    figures.number("heap_bytes_each", (double) (liveHeapBytes(node) - emptyBytes) / items)
                            .number("counted_bytes_each", node.meter("windlass_memory_used_bytes") / items)
                            .latencies(requests(node, data, items).latencies());
                    node.close();
                    start = System.nanoTime();
                    node = Subject.startIn(scratch.path());
                    node.send("GET", "/health/ready", "");
                    requireAll(node, data, items);
                    figures.number("restart_s", secondsSince(start));
                    figures.print(System.out);
                }
            } finally {
                node.close();
            }
        }
    }

    private static void fill(String name, Dataset data) {
        try (Subject node = Subject.start()) {
            long emptyBytes = liveHeapBytes(node);
            double heapBytes =
                    new JsonObject(node.get("/v1/info")).getJsonObject("memory").getLong("heap_bytes");
            int step = Dataset.BATCH * (int) Math.ceil(heapBytes / 1e7);
            for (int items = 0; !node.get("/health/ready").contains("refusing_writes"); items += step) {
                if (items > heapBytes / Long.BYTES) {
                    throw new BenchException("the node does not fill");
                }
                data.add(node, items, items + step);
            }
            new Figures()
                    .text("dataset", name)
                    .number("items", data.count(node))
                    .number("heap_bytes", heapBytes)
                    .number("heap_share", (liveHeapBytes(node) - emptyBytes) / heapBytes)
                    .number("counted_share", node.meter("windlass_memory_used_bytes") / heapBytes)
                    .latencies(requests(node, data, step).latencies())
                    .print(System.out);
        }
    }

    private static void requireAll(Subject node, Dataset data, int items) {
        long start = System.nanoTime();
        while (data.count(node) < items) {
            if (System.nanoTime() - start > METER_NANOS) {
                throw new BenchException(
                        "the node has " + data.count(node) + " of " + items + " items: " + node.get("/health/ready"));
            }
            LockSupport.parkNanos(METER_NANOS / 500);
        }
    }

    private static Tally requests(Subject node, Dataset data, int items) {
        SplittableRandom random = new SplittableRandom();
        Script script = new NumberedScript(Long.MAX_VALUE, number -> data.request(random.nextInt(items)));
        try (Load load = Load.connect(node, CONNECTIONS, 1)) {
            load.run(script, RequestRate.MAX, WARM_NANOS);
            Tally tally = load.run(script, RATE, MEASURED_NANOS);
            if (tally.rejected() + tally.errors() > 0) {
                throw new BenchException("the node has refused " + (tally.rejected() + tally.errors()) + " requests");
            }
            return tally;
        }
    }

    /** The total of a class histogram, which follows a full collection. */
    private static long liveHeapBytes(Subject node) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        try {
            Process histogram =
                    new ProcessBuilder(jcmd, Long.toString(node.ownProcess().pid()), "GC.class_histogram").start();
            String total = new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
        } catch (IOException | NumberFormatException e) {
            throw new BenchException("jcmd cannot measure the heap of the node", e);
        }
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
