package io.windlass.server.chaos.year;

import static io.windlass.server.production.ProductionCluster.OPERATOR;

import io.windlass.base.client.Await;
import io.windlass.kernel.table.RowType;
import io.windlass.server.it.harness.ShortLived;
import io.windlass.server.production.Commands;
import io.windlass.server.systems.Features;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The memory that a node uses.
 *
 * @param heapBytes the live heap after a full collection
 * @param tableBytes the part of it that the tables account for
 * @param rows the rows of each table in all partitions, without the ageing tables, whose meters count files too
 * @param logBytes the bytes that each partition has logged since the node started
 */
record Footprint(long heapBytes, long tableBytes, Map<String, Long> rows, Map<String, Long> logBytes) {
    /** Measures a node, and writes its class histogram and its meters to {@code file}. */
    static Footprint of(Deployment deployment, int node, Path file) throws IOException {
        List<String> jcmd = ShortLived.jdk(
                "jcmd", List.of(Long.toString(deployment.process(node).pid()), "GC.class_histogram"));
        // The JVM skips the collection while native code holds an array, and then counts garbage too.
        String histogram = Await.until(
                () -> {
                    long before = inspections(meters(deployment, node));
                    String classes = Commands.run(file.getParent(), jcmd.toArray(String[]::new));
                    return inspections(meters(deployment, node)) > before ? classes : "";
                },
                classes -> !classes.isEmpty());
        String meters = meters(deployment, node);
        Files.writeString(file, histogram + "\n" + meters);
        Map<String, Long> rows = new HashMap<>(meter(meters, "windlass_table_rows", "table"));
        Features.all().stream()
                .flatMap(feature -> feature.tables().stream())
                .filter(RowType::isAgeing)
                .forEach(table -> rows.remove(table.name()));
        return new Footprint(
                number(histogram.substring(histogram.lastIndexOf(' '))),
                sum(meter(meters, "windlass_table_bytes", "partition")),
                rows,
                meter(meters, "windlass_log_bytes_total", "partition"));
    }

    long allRows() {
        return sum(rows);
    }

    @Override
    public String toString() {

        return "heap_kb=%d table_kb=%d rows=%d".formatted(heapBytes >> 10, tableBytes >> 10, allRows());
    }

    private static String meters(Deployment deployment, int node) {
        return deployment
                .cluster()
                .client(node, OPERATOR)
                .plain()
                .get("/metrics")
                .expect(200)
                .body();
    }

    /** The full collections that histograms have caused. */
    private static long inspections(String meters) {
        return meter(meters, "jvm_gc_pause_seconds_count", "cause").getOrDefault("Heap Inspection Initiated GC", 0L);
    }

    /** The sums of a meter by one of its labels. */
    private static Map<String, Long> meter(String meters, String name, String label) {
        return Pattern.compile("(?m)^" + name + "\\{.*" + label + "=\"([^\"]+)\".* (\\S+)$")
                .matcher(meters)
                .results()
                .collect(Collectors.toMap(line -> line.group(1), line -> number(line.group(2)), Long::sum));
    }

    private static long sum(Map<String, Long> values) {
        return values.values().stream().mapToLong(Long::longValue).sum();
    }

    private static long number(String text) {
        return (long) Double.parseDouble(text);
    }
}
