package io.windlass.metrics.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.airlift.compress.snappy.SnappyCompressor;
import io.windlass.kernel.ports.memory.PartMemory;
import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.promql.Engine;
import io.windlass.metrics.promql.limits.SampleBudget;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.promql.syntax.Matcher;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.WireException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteWriteTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final Labels LOAD = Labels.of(Labels.METRIC, "load", "host", "a");

    @TempDir
    Path directory;

    private final MetricMetadata metadata =
            new MetricMetadata(SampleRoom.unlimited().memory());
    private SampleStores stores;
    private RemoteWrite write;

    @BeforeEach
    void open() {
        stores = new SampleStores(directory, 2, () -> NOW);
        write = new RemoteWrite(stores, metadata);
    }

    @AfterEach
    void close() throws IOException {
        stores.close();
    }

    private static byte[] field(int tag, byte[] value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        varint(value.length, out);
        out.writeBytes(value);
        return out.toByteArray();
    }

    private static void varint(long value, ByteArrayOutputStream out) {
        long rest = value;
        for (; rest > 0x7F; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }

    private static byte[] sample(long time, double value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(0x09);
        out.writeBytes(ByteBuffer.allocate(8)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putDouble(value)
                .array());
        out.write(0x10);
        varint(time, out);
        return field(0x12, out.toByteArray());
    }

    private static byte[] series(Labels labels, byte[]... others) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(SampleBatch.key(labels));
        Arrays.stream(others).forEach(out::writeBytes);
        return field(0x0A, out.toByteArray());
    }

    private ApiAnswer send(byte[]... parts) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(out::writeBytes);
        return sendBody(compressed(out.toByteArray()));
    }

    private static byte[] compressed(byte[] message) {
        SnappyCompressor snappy = new SnappyCompressor();
        byte[] body = new byte[snappy.maxCompressedLength(message.length)];
        int length = snappy.compress(message, 0, message.length, body, 0, body.length);
        return Arrays.copyOf(body, length);
    }

    private ApiAnswer sendBody(byte[] body) throws IOException {
        return new WriteApi(write).answer(new ApiRequest(0, List.of(), new Parameters("", ""), body));
    }

    private List<Series> kept() throws IOException {
        Matcher all = Matcher.of(Labels.METRIC, Matcher.Kind.NOT_EQUAL, "");
        return stores.of(0).select(List.of(all), 0, NOW, new SampleBudget(1_000));
    }

    @Test
    void samplesAndDescriptionsAreKept() throws IOException {
        byte[] about = "load".getBytes(StandardCharsets.UTF_8);
        byte[] described = new byte[about.length + 4];
        described[0] = 0x08;
        described[1] = 2;
        described[2] = 0x12;
        described[3] = (byte) about.length;
        System.arraycopy(about, 0, described, 4, about.length);

        ApiAnswer answer = send(series(LOAD, sample(NOW - 1, 0.5), sample(NOW, Double.NaN)), field(0x1A, described));

        assertEquals(204, answer.status());
        Series load = kept().get(0);
        assertEquals(LOAD, load.labels());
        assertEquals(0.5, load.value(0));
        assertTrue(Double.isNaN(load.value(1)));
        assertEquals("gauge", metadata.all(0, Optional.of("load")).get("load").type());
    }

    @Test
    void versionTwoGetsTheStatusOnWhichASenderFallsBack() throws IOException {
        String type = "application/x-protobuf;proto=io.prometheus.write.v2.Request";
        Parameters headers = new Parameters("", "").withHeader(Parameters.TYPE, type);
        ApiRequest asked = new ApiRequest(0, List.of(), headers, compressed(new byte[0]));

        assertEquals(415, new WriteApi(write).answer(asked).status());
    }

    @Test
    void whatCanBeKeptIsKeptWhenTheRestIsRefused() throws IOException {
        send(series(LOAD, sample(NOW, 1)), series(LOAD.with("host", "b"), sample(NOW, 1)));
        ApiAnswer full = send(series(LOAD.with("host", "c"), sample(NOW, 1)), series(LOAD, sample(NOW - 5, 2)));
        ApiAnswer old = send(series(LOAD, sample(1, 1), sample(NOW - 6, 3)));

        assertEquals(400, full.status());
        assertTrue(full.body().toString().contains("load (2)"), full.body().toString());
        assertEquals(400, old.status());
        assertEquals(4, kept().stream().mapToInt(Series::size).sum());
        assertEquals(2, write.refused());
    }

    /** One of schema 0 with 1, 2 and 1 observations up to 1, 2 and 8. */
    private static byte[] histogram(long time) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(new byte[] {0x08, 4, 0x20, 0});
        out.writeBytes(field(0x5A, new byte[] {0x08, 0, 0x10, 2}));
        out.writeBytes(field(0x5A, new byte[] {0x08, 2, 0x10, 1}));
        out.writeBytes(field(0x62, new byte[] {2, 2, 1}));
        out.write(0x78);
        varint(time, out);
        return field(0x22, out.toByteArray());
    }

    @Test
    void nativeHistogramsAreKeptWithTheirBuckets() throws IOException {
        stores = new SampleStores(directory.resolve("more"), 50, () -> NOW);
        write = new RemoteWrite(stores, metadata);
        ApiAnswer answer = send(series(LOAD, histogram(NOW - 60_000), histogram(NOW)));

        assertEquals(204, answer.status());
        Engine engine = new Engine(stores.of(0));
        SampleBudget budget = new SampleBudget(10_000);
        Series whole = engine.instant("load", NOW, budget).series().get(0);
        assertEquals(LOAD, whole.labels());
        assertEquals(
                "{count:4, sum:0, (0.5,1]:1, (1,2]:2, (4,8]:1}",
                whole.histogram(0).orElseThrow().toString());
        String quantile = "histogram_quantile(0.25, load)";
        assertEquals(1.0, engine.instant(quantile, NOW, budget).series().get(0).value(0));
        Set<Labels> listed = new HashSet<>();
        stores.of(0).labels(List.of(), 0, NOW, budget, listed::add);
        assertEquals(Set.of(LOAD), listed);
    }

    @Test
    void brokenBodiesAreRefusedAndHarmNothing() throws IOException {
        byte[] message = series(LOAD, sample(NOW, 1), sample(NOW - 1, 1));
        byte[] body = compressed(message);
        Random random = new Random(3);
        for (int i = 0; i < 20_000; i++) {
            byte[] broken = i % 2 == 0 ? body.clone() : message.clone();
            for (int j = 0; j <= random.nextInt(3); j++) {
                broken[random.nextInt(broken.length)] = (byte) random.nextInt();
            }
            broken = Arrays.copyOf(broken, 1 + random.nextInt(broken.length));
            try {
                sendBody(i % 2 == 0 ? broken : compressed(broken));
            } catch (WireException refused) {
                assertTrue(refused.getMessage().length() > 10);
            }
        }
    }

    @Test
    void whatWouldBeLeftOutInSilenceIsRefused() {
        byte[] labels = SampleBatch.key(Labels.of("late", "1"));

        assertThrows(WireException.class, () -> send(series(LOAD, sample(NOW, 1), labels)));
        // The texts and the series of remote_write 2.0.
        assertThrows(WireException.class, () -> send(field(0x22, new byte[0])));
        assertThrows(WireException.class, () -> send(field(0x2A, new byte[0])));
    }

    @Test
    void aBodyThatClaimsToBeHugeTakesNoMemory() {
        byte[] body = {-1, -1, -1, -1, 7, 0, 0};

        assertThrows(WireException.class, () -> sendBody(body));
    }

    @Test
    void aLongRequestIsStoredInSlicesAndAFullDiskAnswers507() throws IOException {
        boolean[] hasDiskRoom = {true};
        PartMemory pool = PartMemory.alone("series", 2_000_000);
        stores = new SampleStores(directory.resolve("small"), 9, () -> NOW, new SampleRoom(pool, () -> hasDiskRoom[0]));
        write = new RemoteWrite(stores, metadata);
        byte[] message = series(
                LOAD,
                IntStream.range(0, 30_000)
                        .mapToObj(i -> sample(NOW - 30_000 + i, 1))
                        .toArray(byte[][]::new));

        assertEquals(204, send(message).status());
        assertEquals(30_000, write.stored());
        assertThrows(WireException.class, () -> send(message, message));
        assertEquals(0, stores.room().arriving().used());
        hasDiskRoom[0] = false;
        ApiAnswer refusal = send(series(LOAD, sample(NOW, 1)));
        assertEquals(507, refusal.status());
        assertTrue(refusal.body().toString().contains("disk"));
    }
}
