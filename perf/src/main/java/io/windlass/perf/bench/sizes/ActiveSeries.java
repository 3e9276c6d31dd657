package io.windlass.perf.bench.sizes;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.windlass.perf.bench.load.BenchClient;
import io.windlass.perf.bench.load.BenchException;
import io.windlass.perf.bench.load.SampleWrites;
import io.windlass.perf.bench.load.Subject;
import java.io.IOException;

/** Series of four labels, sent by remote write. The request is a query for one of them. */
public final class ActiveSeries implements Dataset {

    @Override
    public int size() {
        return 2_000_000;
    }

    @Override
    public void add(Subject node, int from, int to) {
        BenchClient client = BenchClient.local(node.address().port());
        MultiMap headers = MultiMap.caseInsensitiveMultiMap()
                .add("Content-Type", "application/x-protobuf")
                .add("Content-Encoding", "snappy");
        try {
            for (int first = from; first < to; first += BATCH) {
                byte[] samples = new SampleWrites(metric(first), first, BATCH).next(System.currentTimeMillis());
                client.api().exchange("POST", "/api/v1/write", headers, Buffer.buffer(samples));
            }
        } catch (IOException e) {
            throw new BenchException("remote write has failed", e);
        }
    }

    @Override
    public long count(Subject node) {
        return (long) node.meter("windlass_samples_series");
    }

    @Override
    public Buffer request(int item) {
        return FillRequests.get("/api/v1/query?query=" + metric(item) + "%7Bseries=%22s" + item + "%22%7D");
    }

    private static String metric(int item) {
        return "metric_" + item / BATCH + "_total";
    }
}
