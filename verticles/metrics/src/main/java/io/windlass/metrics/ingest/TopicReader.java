package io.windlass.metrics.ingest;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.windlass.edge.external.EngineStatus;
import io.windlass.metrics.remote.Snappy;
import io.windlass.metrics.tsdb.Arrival;
import io.windlass.metrics.tsdb.SampleBatch;
import io.windlass.metrics.tsdb.SampleStores;
import io.windlass.metrics.tsdb.SampleTopic;
import io.windlass.metrics.tsdb.WireException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Moves samples from a topic to the store. Messages are acknowledged after their samples are on
 * disk, so a crash loses none; the store drops the repeats.
 */
public final class TopicReader {
    /** Topics are settings of the node, so their samples belong to its own tenant. */
    static final int TENANT = 0;

    private static final long RETRY_MILLIS = 1_000;

    private final Vertx vertx;
    private final SampleTopic topic;
    private final RemoteWrite write;
    private final SampleStores stores;
    private final WorkerExecutor worker;
    private final EngineStatus reading;
    private final EngineStatus storing;

    /** Messages that the store has not taken yet. Used by the worker. */
    private List<SampleTopic.Message> pending = List.of();

    private boolean isStopped;

    public TopicReader(Vertx vertx, SampleTopic topic, RemoteWrite write, SampleStores stores) {
        this.vertx = vertx;
        this.topic = topic;
        this.write = write;
        this.stores = stores;
        String name = "the metrics topic " + topic.name();
        this.worker = vertx.createSharedWorkerExecutor("samples-topic-" + topic.name(), 1);
        this.reading = new EngineStatus(name + " cannot be read", name + " is read again");
        this.storing = new EngineStatus(name + " has samples that are skipped", name + " has valid samples again");
    }

    /** Reads until {@link #stop}, and pauses while this node keeps no samples. */
    public synchronized void runWhile(BooleanSupplier isHolder) {
        if (isStopped) {
            return;
        }
        if (!isHolder.getAsBoolean()) {
            vertx.setTimer(RETRY_MILLIS, timer -> runWhile(isHolder));
            return;
        }
        worker.executeBlocking(this::turn, false)
                .onSuccess(done -> {
                    reading.succeeded();
                    runWhile(isHolder);
                })
                .onFailure(failure -> {
                    reading.failed(failure);
                    vertx.setTimer(RETRY_MILLIS, timer -> runWhile(isHolder));
                });
    }

    /** Finishes the current messages and leaves the topic. */
    public synchronized Future<Void> stop() {
        isStopped = true;
        return worker.executeBlocking(
                        () -> {
                            topic.close();
                            return null;
                        },
                        false)
                .transform(done -> worker.close());
    }

    private Void turn() throws IOException {
        if (pending.isEmpty()) {
            pending = topic.poll();
        }
        if (pending.isEmpty()) {
            return null;
        }
        for (SampleTopic.Message message : pending) {
            store(message);
        }
        stores.of(TENANT).write();
        pending = List.of();
        topic.commit();
        return null;
    }

    private void store(SampleTopic.Message message) throws IOException {
        stores.of(TENANT).checkRoom();
        try (Arrival arrival = stores.room().arrival(TENANT)) {
            Optional<byte[]> request = decompressed(message.value(), arrival);
            Optional<String> refusal = request.isPresent()
                    ? write.store(TENANT, request.get(), arrival)
                    : write.store(TENANT, readText(message, arrival));
            refusal.map(WireException::new).ifPresentOrElse(storing::failed, storing::succeeded);
        } catch (WireException malformed) {
            storing.failed(malformed);
        }
    }

    private static Optional<byte[]> decompressed(byte[] value, Arrival arrival) {
        try {
            return Optional.of(Snappy.decompress(value, arrival));
        } catch (WireException notSnappy) {
            return Optional.empty();
        }
    }

    private SampleBatch readText(SampleTopic.Message message, Arrival arrival) throws IOException {
        arrival.take((long) Character.BYTES * message.value().length);
        SampleBatch batch = stores.of(TENANT).batch(arrival);
        Exposition.Reader reader = (series, value, timeMillis) -> {
            batch.series(Exposition.labels(series));
            batch.add(timeMillis < 0 ? message.timeMillis() : timeMillis, value);
        };
        new Exposition(new String(message.value(), StandardCharsets.UTF_8), "", reader).read();
        return batch;
    }
}
