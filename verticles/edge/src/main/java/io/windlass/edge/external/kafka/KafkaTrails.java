package io.windlass.edge.external.kafka;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.kafka.client.producer.KafkaProducer;
import io.windlass.base.geo.Coordinates;
import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Timestamps;
import io.windlass.edge.external.EngineStatus;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.spi.locations.Trails;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Also publishes each step to a topic, keyed by the subject's name. A step stays queued until Kafka
 * confirms it, so it may arrive twice. A crash loses the queue, and a full queue drops and counts new steps.
 */
public final class KafkaTrails implements Trails {
    private static final long PERIOD_MILLIS = 200;
    private static final int WAITING_MAX = 100_000;
    private static final int BATCH_SIZE = 10_000;
    private static final int DEGREE_PLACES = 7;

    private final Vertx vertx;
    private final KafkaSettings settings;
    private final Trails kept;
    private final Runnable onLost;
    private final WorkerExecutor worker;
    private final Queue<Told> waiting = new LinkedBlockingQueue<>(WAITING_MAX);
    private final EngineStatus status =
            new EngineStatus("Kafka is unreachable; locations are buffered", "Kafka accepts locations again");

    private volatile boolean isClosed;

    /** Used by the worker alone. */
    private Optional<Producer<String, String>> producer = Optional.empty();

    private record Told(Thing thing, Location step) {}

    /**
     * Begins to send.
     *
     * @param kept the underlying store
     * @param onLost called on any thread for each step that is given up
     */
    public KafkaTrails(Vertx vertx, KafkaSettings settings, Trails kept, Runnable onLost) {
        this.vertx = vertx;
        this.settings = settings;
        this.kept = kept;
        this.onLost = onLost;
        this.worker = vertx.createSharedWorkerExecutor("kafka-locations", 1);
        vertx.setTimer(PERIOD_MILLIS, timer -> send());
    }

    @Override
    public void add(Thing thing, Location step) {
        kept.add(thing, step);
        if (!waiting.offer(new Told(thing, step))) {
            onLost.run();
        }
    }

    /** Steps that were sent stay in the topic. */
    @Override
    public void erase(Id128 thing, long untilNanos) {
        kept.erase(thing, untilNanos);
    }

    @Override
    public void read(
            Id128 thing, long fromNanos, long toNanos, int countMax, Consumer<Optional<List<Location>>> onRead) {
        kept.read(thing, fromNanos, toNanos, countMax, onRead);
    }

    /** Flushes the queue, if Kafka is reachable, and closes the producer. */
    public Future<Void> close() {
        isClosed = true;
        return worker.executeBlocking(() -> {
                    sendAll();
                    producer.ifPresent(Producer::close);
                    return null;
                })
                .transform(done -> worker.close());
    }

    private void send() {
        if (isClosed) {
            return;
        }
        worker.executeBlocking(() -> {
                    sendAll();
                    return null;
                })
                .onFailure(status::failed)
                .onComplete(done -> vertx.setTimer(PERIOD_MILLIS, timer -> send()));
    }

    /** Throws if no broker can be reached. */
    private void sendAll() throws InterruptedException {
        boolean isConfirmed = true;
        while (isConfirmed && !waiting.isEmpty()) {
            if (producer.isEmpty()) {
                KafkaProducer<String, String> made = KafkaProducer.create(vertx, settings.producer());
                producer = Optional.of(made.unwrap());
            }
            isConfirmed = sendOldest(producer.get());
        }
    }

    /** Sends a batch and removes its confirmed steps from the queue; returns whether those were all. */
    private boolean sendOldest(Producer<String, String> kafka) throws InterruptedException {
        kafka.partitionsFor(settings.topic());
        var results = waiting.stream()
                .limit(BATCH_SIZE)
                .map(told -> kafka.send(record(told)))
                .toList();
        boolean isConfirmed = true;
        Iterator<Told> sent = waiting.iterator();
        for (var result : results) {
            sent.next();
            try {
                result.get();
                sent.remove();
            } catch (ExecutionException e) {
                status.failed(e.getCause());
                isConfirmed = false;
            }
        }
        if (isConfirmed) {
            status.succeeded();
        }
        return isConfirmed;
    }

    private ProducerRecord<String, String> record(Told told) {
        Coordinates place = Coordinates.ofPacked(told.step().place());
        return new ProducerRecord<>(
                settings.topic(),
                told.thing().name(),
                JsonWriter.write(out -> {
                            out.number("tenant", told.thing().tenant());
                            out.text("user", told.thing().name());
                            out.decimal("latitude", place.latitudeUnits(), DEGREE_PLACES);
                            out.decimal("longitude", place.longitudeUnits(), DEGREE_PLACES);
                            out.text("time", Timestamps.format(told.step().timeNanos()));
                            out.number("accuracy_m", told.step().accuracyMetres());
                        })
                        .toString());
    }

    @Override
    public Optional<Trails> of(Thing thing) {
        return kept.of(thing);
    }
}
