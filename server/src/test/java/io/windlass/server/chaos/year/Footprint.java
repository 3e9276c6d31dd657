package io.windlass.server.chaos.year;

import static io.windlass.server.production.ProductionCluster.OPERATOR;

import io.windlass.server.it.harness.ShortLived;
import io.windlass.server.production.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a node holds in memory.
 *
 * @param heapBytes the live heap after a full collection
 * @param tableBytes the part of it that the tables account for
 * @param rows the rows of each table, in all partitions
 */
record Footprint(long heapBytes, long tableBytes, Map<String, Long> rows) {
    private static final Pattern ROWS = Pattern.compile("(?m)^windlass_table_rows\\{.*table=\"([^\"]+)\".* (\\S+)$");
    private static final Pattern BYTES = Pattern.compile("(?m)^windlass_table_bytes\\{.* (\\S+)$");

    /** Measures a node, and writes its class histogram and its meters to {@code file}. */
    static Footprint of(Deployment deployment, int node, Path file) throws IOException {
        List<String> jcmd = ShortLived.jdk(
                "jcmd", List.of(Long.toString(deployment.process(node).pid()), "GC.class_histogram"));
        String histogram = Commands.run(file.getParent(), jcmd.toArray(String[]::new));
        String meters = deployment
                .cluster()
                .client(node, OPERATOR)
                .get("/metrics")
                .expect(200)
                .body();
        Files.writeString(file, histogram + "\n" + meters);
        return new Footprint(
                number(histogram.substring(histogram.lastIndexOf(' '))),
                BYTES.matcher(meters)
                        .results()
                        .mapToLong(line -> number(line.group(1)))
                        .sum(),
                ROWS.matcher(meters)
                        .results()
                        .collect(Collectors.toMap(line -> line.group(1), line -> number(line.group(2)), Long::sum)));
    }

    long allRows() {
        return rows.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public String toString() {

        return "heap_kb=%d table_kb=%d rows=%d".formatted(heapBytes >> 10, tableBytes >> 10, allRows());
    }

    private static long number(String text) {
        return (long) Double.parseDouble(text);
    }
}
