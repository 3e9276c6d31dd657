package io.windlass.metrics.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.kernel.ports.MemoryPool;
import io.windlass.metrics.promql.series.Labels;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.WriteRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForwardQueueTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int BYTES_MAX = 1 << 20;

    @TempDir
    Path directory;

    private final ForwardQueue queue = new ForwardQueue(new MemoryPool("series", BYTES_MAX), () -> NOW);
    private final Random random = new Random(1);
    private SampleStore store;

    @BeforeEach
    void open() throws IOException {
        store = SampleStore.open(directory, 100, () -> NOW);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    private void add(int tenant, long time, int count) throws IOException {
        SampleBatch batch = store.batch();
        batch.series(Labels.of(Labels.METRIC, "load"));
        for (int i = 0; i < count; i++) {
            batch.add(time + i, random.nextDouble());
        }
        store.add(batch);
        queue.add(tenant, batch);
    }

    private List<ForwardQueue.Request> all() {
        queue.finish();
        List<ForwardQueue.Request> all = new ArrayList<>();
        for (Optional<ForwardQueue.Request> next = queue.next(); next.isPresent(); next = queue.next()) {
            all.add(next.get());
        }
        return all;
    }

    @Test
    void samplesThatComeOneByOneGoTogether() throws IOException {
        for (int i = 0; i < 10; i++) {
            add(i % 2, NOW + i, 1);
        }

        List<ForwardQueue.Request> all = all();
        assertEquals(
                List.of(0, 1), all.stream().map(ForwardQueue.Request::tenant).toList());
        assertEquals(
                List.of(5, 5), all.stream().map(ForwardQueue.Request::samples).toList());
    }

    @Test
    void samplesThatAStoreMayRefuseTravelApartAndInTheOrderOfTheirSeries() throws IOException {
        add(0, NOW - 7_200_000, 1);
        add(0, NOW, 2);
        add(0, NOW - 1_000, 3);
        add(0, NOW + 10, 2);
        add(0, NOW + 1_800_000, 2);

        assertEquals(
                List.of("BACKLOG 1", "PUNCTUAL 4", "OUT_OF_ORDER 5"),
                all().stream().map(one -> one.lane() + " " + one.samples()).toList());
    }

    @Test
    void aBackfillDoesNotPushPunctualSamplesOut() throws IOException {
        add(0, NOW, 7);
        for (int i = 1; i <= 30; i++) {
            add(0, NOW - i * 10_000L, 10_000);
        }

        ForwardQueue.Request first = all().get(0);
        assertTrue(queue.left() > 0);
        assertEquals("PUNCTUAL 7", first.lane() + " " + first.samples());
    }

    @Test
    void theOldestAreLeftOutWhenTooManyWait() throws IOException {
        int added = 0;
        for (int i = 0; i < 30; i++) {
            add(0, NOW + i * 10_000L, 10_000);
            added += 10_000;
        }

        List<ForwardQueue.Request> all = all();
        int kept = all.stream().mapToInt(ForwardQueue.Request::samples).sum();
        assertTrue(all.stream().mapToLong(request -> request.body().length).sum() <= BYTES_MAX);
        assertTrue(kept > 0 && kept < added);
        assertEquals(added - kept, queue.left());
        SampleBatch last = store.batch();
        byte[] message = Snappy.decompress(all.get(all.size() - 1).body(), Arrival.uncounted());
        WriteRequest.read(message, last, metadata -> {});
        assertEquals(all.get(all.size() - 1).samples(), last.size());
    }
}
