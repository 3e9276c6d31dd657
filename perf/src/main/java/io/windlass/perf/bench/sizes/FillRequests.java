package io.windlass.perf.bench.sizes;

import io.vertx.core.buffer.Buffer;
import io.windlass.perf.bench.load.Http;
import io.windlass.perf.bench.load.Load;
import io.windlass.perf.bench.load.NumberedScript;
import io.windlass.perf.bench.load.Subject;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The requests that several datasets send. */
final class FillRequests {
    private static final int BATCH_CONNECTIONS = 3;

    private FillRequests() {}

    /** Posts the items {@code from} up to {@code to} in lists named {@code member}. */
    static void postBatches(Subject node, String path, String member, int from, int to, IntFunction<String> item) {
        try (Load load = Load.connect(node, BATCH_CONNECTIONS, 1)) {
            load.all(new NumberedScript((to - from) / Dataset.BATCH, number -> {
                int first = from + (int) number * Dataset.BATCH;
                String body = IntStream.range(first, first + Dataset.BATCH)
                        .mapToObj(item)
                        .collect(Collectors.joining(",", "{\"" + member + "\":[", "]}"));
                return Http.request("POST", path, body);
            }));
        }
    }

    static Buffer get(String path) {
        return Buffer.buffer("GET " + path + " HTTP/1.1\r\nHost: bench\r\n\r\n");
    }

    /** The number of rows of a table. */
    static long rows(Subject node, String table) {
        return node.get("/metrics")
                .lines()
                .filter(line -> line.startsWith("windlass_table_rows{") && line.contains("\"" + table + "\""))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
