package io.windlass.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.metrics.ingest.MetricMetadata;
import io.windlass.metrics.ingest.RemoteWrite;
import io.windlass.metrics.ingest.StoredValues;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.promql.series.Series;
import io.windlass.metrics.remote.Snappy;
import io.windlass.metrics.tsdb.ProtobufBuffer;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleRoom;
import io.windlass.metrics.tsdb.SampleStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteReadTest {
    private static final long NOW = 1_700_000_000_000L;

    @TempDir
    Path directory;

    private static RemoteRead read() throws IOException {
        return new RemoteRead("{a=\"b\"}", Map.of("site", "home"));
    }

    private static ProtobufBuffer series(String name) {
        return new ProtobufBuffer().put(SampleBatch.key(Labels.of(Labels.METRIC, name, "site", "home")));
    }

    @Test
    void histogramsStaleMarkersAndLongSeriesArriveWhole() throws IOException {
        ProtobufBuffer load = series("load");
        for (int i = 100_000; i >= 0; i--) {
            double value = i == 0 ? Double.longBitsToDouble(Series.STALE) : i;
            load.field(
                    0x12,
                    new ProtobufBuffer()
                            .put(0x09)
                            .fixed(value)
                            .put(0x10)
                            .varint(NOW - i)
                            .toBytes());
        }
        ProtobufBuffer histogram = new ProtobufBuffer().put(0x08).varint(3);
        histogram.field(0x5A, new byte[] {0x08, 0, 0x10, 1}).field(0x62, new byte[] {6});
        ProtobufBuffer wait =
                series("wait").field(0x22, histogram.put(0x78).varint(NOW).toBytes());
        ProtobufBuffer result = new ProtobufBuffer();
        List.of(load, series("empty"), wait).forEach(one -> result.field(0x0A, one.toBytes()));
        byte[] response = Snappy.compress(
                new ProtobufBuffer().field(0x0A, result.toBytes()).toBytes());

        List<RemoteRead.Write> writes = read().writes(response, Set.of()).orElseThrow();

        assertTrue(writes.size() > 1);
        assertEquals(
                100_002, writes.stream().mapToInt(RemoteRead.Write::samples).sum());
        try (SampleStores stores = new SampleStores(directory, 100, () -> NOW)) {
            var node = new RemoteWrite(
                    stores, new MetricMetadata(SampleRoom.unlimited().memory()));
            for (RemoteRead.Write write : writes) {
                assertEquals(Optional.empty(), node.store(0, write.body()));
            }
            StoredValues stored = new StoredValues(stores, 0);
            assertEquals("load{} stale\nwait{} histogram\n", stored.newest());
            assertEquals(100_001, stored.all().get(0).size());
            assertEquals(
                    3, stored.all().get(1).histogram(0).orElseThrow().positive().count(0));
        }
    }

    @Test
    void aResponseThatIsTooLargeIsToldFromAMalformedOne() throws IOException {
        byte[] large =
                new ProtobufBuffer().varint(RemoteRead.RESPONSE_BYTES_MAX + 1).toBytes();

        assertEquals(Optional.empty(), read().writes(large, Set.of()));
        assertThrows(IOException.class, () -> read().writes(new byte[] {9, 1}, Set.of()));
    }
}
