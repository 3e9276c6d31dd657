package io.windlass.metrics.ingest;

import io.windlass.metrics.remote.Snappy;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.NoRoomException;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleBatch.Outcome;
import io.windlass.metrics.tsdb.SampleStore;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.WriteRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Stores and counts the samples of remote_write 1.0 and of the other ways in. */
public final class RemoteWrite {

    private final SampleStores stores;
    private final MetricMetadata metadata;
    private final LongAdder stored = new LongAdder();
    private final LongAdder refused = new LongAdder();

    public RemoteWrite(SampleStores stores, MetricMetadata metadata) {
        this.stores = stores;
        this.metadata = metadata;
    }

    public long stored() {
        return stored.sum();
    }

    public long refused() {
        return refused.sum();
    }

    /**
     * Stores a compressed request; returns the reason if some samples were refused for good.
     *
     * @throws NoRoomException if the request has to be sent again
     */
    public Optional<String> store(int tenant, byte[] body) throws IOException {
        stores.of(tenant).checkRoom();
        try (Arrival arrival = stores.room().arrival(tenant)) {
            return store(tenant, Snappy.decompress(body, arrival), arrival);
        }
    }

    /** Stores an uncompressed request. */
    Optional<String> store(int tenant, byte[] message, Arrival arrival) throws IOException {
        SampleStore store = stores.of(tenant);
        return refusal(
                store,
                WriteRequest.store(
                        message, store.batch(arrival), one -> metadata.read(tenant, one), slice -> add(store, slice)));
    }

    /** Stores a batch; returns the reason if some samples were refused. */
    Optional<String> store(int tenant, SampleBatch batch) throws IOException {
        SampleStore store = stores.of(tenant);
        return refusal(store, add(store, batch));
    }

    /** The memory of a request of another protocol, until it is closed. */
    public Arrival arrival(int tenant) {
        return stores.room().arrival(tenant);
    }

    /**
     * Stores the samples that {@code reader} adds to a batch.
     *
     * @throws NoRoomException if they have to be sent again
     */
    public Refused store(int tenant, Arrival arrival, Consumer<SampleBatch> reader) throws IOException {
        SampleStore store = stores.of(tenant);
        store.checkRoom();
        SampleBatch batch = store.batch(arrival);
        reader.accept(batch);
        Outcome outcome = add(store, batch);
        return new Refused(outcome.outside() + outcome.refused(), refusal(store, outcome));
    }

    /** The samples that were refused for good, and the reason if there are any. */
    public record Refused(int samples, Optional<String> reason) {}

    /** Counts data points that have not become samples. */
    public void countRefused(long points) {
        refused.add(points);
    }

    /** Keeps the description of a metric. */
    public void describe(int tenant, String metric, MetricMetadata.Entry entry) {
        metadata.put(tenant, metric, entry);
    }

    private Outcome add(SampleStore store, SampleBatch batch) {
        Outcome outcome = store.add(batch);
        stored.add(outcome.stored());
        refused.add(outcome.outside() + outcome.refused());
        return outcome;
    }

    private static Optional<String> refusal(SampleStore store, Outcome outcome) {
        if (outcome.refused() > 0) {
            return Optional.of(store.cardinality().refusal());
        }
        return outcome.untimely();
    }
}
