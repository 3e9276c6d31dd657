package io.windlass.metrics.ingest.push;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.vertx.core.Vertx;
import io.windlass.metrics.alerting.FakeNode;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.ingest.StoredValues;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.WireException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PushgatewayTest {
    private static final GroupingKey BACKUP = GroupingKey.parse("job/backup");

    private final AtomicLong clock = new AtomicLong(1_700_000_000_000L);
    private final Vertx vertx = Vertx.vertx();

    @TempDir
    Path directory;

    private SampleStores stores;
    private Pushgateway gateway;

    @BeforeEach
    void open() {
        stores = new SampleStores(directory, 10_000, clock::get);
        MetricMetadata metadata = new MetricMetadata(SampleRoom.unlimited().memory());
        gateway = new Pushgateway(new FakeNode().entries(vertx), new RemoteWrite(stores, metadata), clock::get);
    }

    @AfterEach
    void close() throws IOException {
        stores.close();
        vertx.close().await();
    }

    private void push(int tenant, GroupingKey key, boolean isWhole, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        assertEquals(Optional.empty(), gateway.push(tenant, key, body, "", isWhole));
    }

    /** The series that have not ended, without the two times of each group. */
    private String visible(int tenant) throws IOException {
        return new StoredValues(stores, tenant).newest().replaceAll("(?m)^(push_.*|.* stale)\n", "");
    }

    @Test
    void theLabelsOfThePathWinAndMayBeEncoded() throws IOException {
        GroupingKey key = GroupingKey.parse("job@base64/YS9i/none@base64/=/host/ü/");
        push(0, key, true, "size{job=\"x\",none=\"y\",disk=\"c\"} NaN\npush_time_seconds 1\n");

        assertEquals("""
                push_failure_time_seconds{host="ü", job="a/b"} 0
                push_time_seconds{host="ü", job="a/b"} 1700000000
                size{disk="c", host="ü", job="a/b"} NaN
                """, new StoredValues(stores, 0).newest());
        assertEquals(key, GroupingKey.parse(key.path().substring("/metrics/".length())));
        for (String path : List.of("job/a/b", "job@base64/=", "job/a/job/b", "job/a/__x/b", "job@base64/*")) {
            assertThrows(WireException.class, () -> GroupingKey.parse(path), path);
        }
    }

    @Test
    void aPostReplacesAllSeriesOfAHistogramAndNoOtherMetric() throws IOException {
        push(0, BACKUP, true, "# TYPE t histogram\nt_bucket{le=\"0.5\"} 1\nt_sum 1\nu_sum 2\n");
        push(0, BACKUP, false, "# TYPE t histogram\nt_count 5\n# TYPE u_sum gauge\nu 1\n");

        assertEquals("t_count{job=\"backup\"} 5\nu_sum{job=\"backup\"} 2\nu{job=\"backup\"} 1\n", visible(0));
    }

    @Test
    void aRefusedPushChangesOnlyTheTimeOfTheLastFailure() throws IOException {
        push(0, BACKUP, true, "a 1\n");
        String large = many(30_000);
        for (String text : List.of("a 2 1700000000000\n", "a 2\na{job=\"x\"} 3\n", "a\n", large)) {
            long now = clock.addAndGet(1_000);
            assertThrows(WireException.class, () -> push(0, BACKUP, true, text));

            assertEquals("a{job=\"backup\"} 1\n", visible(0));
            PushedGroup group = gateway.list(0, 0, 1).groups().get(0);
            assertEquals(now, group.failedAtMillis());
            assertEquals(1_700_000_000_000L, group.pushedAtMillis());
        }
    }

    private static String many(int series) {
        return IntStream.range(0, series)
                .mapToObj(i -> "a{i=\"😀" + i + "\"} " + i + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void aRefreshRepeatsTheGroupsOfAllTenantsUntilTheyAreDeleted() throws IOException {
        push(-1, BACKUP, true, many(5_000));
        push(2, BACKUP, true, "b 1\n");
        push(3, BACKUP, true, "c 1\n");
        gateway.delete(3, BACKUP);
        long later = clock.addAndGet(600_000);

        gateway.refresh();

        for (int tenant : List.of(-1, 2, 3)) {
            for (Series one : new StoredValues(stores, tenant).all()) {
                assertEquals(tenant != 3, one.time(one.size() - 1) == later - 1, "" + one.labels());
            }
        }
        assertTrue(visible(-1).contains("a{i=\"😀4999\", job=\"backup\"} 4999\n"));
        assertEquals("b{job=\"backup\"} 1\n", visible(2));
        assertEquals("", visible(3));
    }

    private static MetricSnapshots oneOfEachType() {
        var runs = CounterSnapshot.CounterDataPointSnapshot.builder().labels(Labels.of("a", "b"));
        var size = GaugeSnapshot.GaugeDataPointSnapshot.builder().value(-2.5);
        var buckets = ClassicHistogramBuckets.of(List.of(0.5, 2.0, Double.POSITIVE_INFINITY), List.of(0, 1, 4));
        var time = HistogramSnapshot.HistogramDataPointSnapshot.builder().classicHistogramBuckets(buckets);
        var wait = SummarySnapshot.SummaryDataPointSnapshot.builder()
                .quantiles(Quantiles.builder().quantile(0.5, 3).quantile(1, 4).build());
        return MetricSnapshots.of(
                CounterSnapshot.builder()
                        .name("runs")
                        .dataPoint(runs.value(1).build())
                        .build(),
                GaugeSnapshot.builder().name("size").dataPoint(size.build()).build(),
                HistogramSnapshot.builder()
                        .name("t")
                        .dataPoint(time.sum(20).build())
                        .build(),
                SummarySnapshot.builder()
                        .name("s")
                        .dataPoint(wait.count(2).sum(7).build())
                        .build());
    }

    @Test
    void theProtobufOfAClientGivesTheSeriesOfItsText() throws IOException {
        ExpositionFormats formats = ExpositionFormats.init();
        List<ExpositionFormatWriter> writers =
                List.of(formats.getPrometheusTextFormatWriter(), formats.getPrometheusProtobufWriter());
        for (int tenant = 0; tenant < 2; tenant++) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            writers.get(tenant).write(out, oneOfEachType());
            String type = writers.get(tenant).getContentType();
            gateway.push(tenant, BACKUP, out.toByteArray(), type, true);
        }

        assertEquals(visible(0), visible(1));
        assertTrue(visible(1).contains("t_bucket{job=\"backup\", le=\"2.0\"} 1\n"), visible(1));
        assertEquals(11, visible(1).lines().count());
    }

    @Test
    void queriesAndTheListFollowAModel() throws IOException {
        Random random = new Random(1);
        Map<String, Map<String, Integer>> model = new TreeMap<>();
        for (int step = 0; step < 200; step++) {
            String job = "j" + random.nextInt(5);
            GroupingKey key = GroupingKey.parse("job/" + job);
            String metric = "m" + random.nextInt(3);
            int action = random.nextInt(4);
            if (action < 2) {
                model.remove(job);
            }
            if (action == 0) {
                gateway.delete(0, key);
            } else {
                push(0, key, action == 1, metric + " " + step);
                model.computeIfAbsent(job, first -> new TreeMap<>()).put(metric, step);
            }
            clock.addAndGet(random.nextInt(3));
            if (random.nextBoolean()) {
                gateway.refresh();
            }
            List<String> lines = new ArrayList<>();
            model.forEach((name, all) -> all.forEach((of, n) -> lines.add(of + "{job=\"" + name + "\"} " + n)));
            assertEquals(lines.stream().sorted().toList(), visible(0).lines().toList());
            assertEquals(List.copyOf(model.keySet()), listedJobs());
        }
    }

    private List<String> listedJobs() throws IOException {
        List<String> jobs = new ArrayList<>();
        for (Optional<Long> next = Optional.of(0L); next.isPresent(); ) {
            Pushgateway.Listed page = gateway.list(0, next.get(), 2);
            page.groups().forEach(group -> jobs.add(group.key().labels().get("job")));
            next = page.next();
        }
        return jobs.stream().sorted().toList();
    }

    @Test
    void aSeriesOfAnotherGroupIsRefusedUntilThatGroupHasGone() throws IOException {
        GroupingKey host = GroupingKey.parse("job/backup/host/a");
        push(0, BACKUP, true, "size{host=\"a\"} 1");
        push(0, host, true, "age 2");
        push(1, host, true, "size 2");

        assertThrows(WireException.class, () -> push(0, BACKUP, false, "age{host=\"a\"} 1"));
        gateway.handOver();
        assertThrows(WireException.class, () -> push(0, host, true, "size 2"));
        gateway.delete(0, BACKUP);
        clock.addAndGet(1_000);
        push(0, host, true, "size 2");
        assertEquals("size{host=\"a\", job=\"backup\"} 2\n", visible(0));
    }
}
