package io.windlass.edge.external.kafka;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.kafka.client.producer.KafkaProducer;
import io.windlass.base.wire.Timestamps;
import io.windlass.edge.external.EngineStatus;
import io.windlass.edge.json.JsonWriter;
import io.windlass.kernel.partition.EventSink;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Sends notices to a topic, each as a JSON object under its key. All in-sync replicas of Kafka
 * store a record before it counts as sent.
 *
 * <p>Records of a key keep their order. The producer is idempotent, so its own retries do not
 * change the order. On the first failure the producer is closed, on its own thread, so that no
 * later record can arrive; the notices are then resent through a new producer.
 *
 * <p>The producer blocks its caller while it resolves names and waits for brokers, so it is called
 * on a thread of its own. The native producer is used directly, because the Vert.x wrapper would
 * wait for the brokers once per record and report a failure only after later records were sent.
 */
public final class KafkaSink implements EventSink {
    private static final long PAUSE_MILLIS = 2_000;

    private final Vertx vertx;
    private final WorkerExecutor worker;
    private final KafkaSettings settings;
    private final boolean isBusiness;
    private final Predicate<String> types;

    /** The current producer, or null. */
    private final AtomicReference<Producer<String, String>> producer = new AtomicReference<>();

    private final EngineStatus status =
            new EngineStatus("Kafka is unreachable; events are sent when it recovers", "Kafka is reachable again");
    private final Map<Integer, Long> lags = new ConcurrentHashMap<>();
    private volatile boolean isStopped;

    private KafkaSink(Vertx vertx, KafkaSettings settings, boolean isBusiness, Predicate<String> types) {
        this.isBusiness = isBusiness;
        this.types = types;
        this.vertx = vertx;
        this.worker = vertx.createSharedWorkerExecutor("kafka-" + settings.topic(), 1);
        this.settings = settings;
    }

    /** Begins to connect. */
    public static KafkaSink start(Vertx vertx, KafkaSettings settings) {
        return start(vertx, settings, false, type -> true);
    }

    /** Begins to connect a sink of notices or of business events, which sends only some {@code types}. */
    public static KafkaSink start(Vertx vertx, KafkaSettings settings, boolean isBusiness, Predicate<String> types) {
        KafkaSink sink = new KafkaSink(vertx, settings, isBusiness, types);
        sink.connect();
        return sink;
    }

    @Override
    public int number() {
        return isBusiness ? 4 : 1;
    }

    @Override
    public boolean takesBusinessEvents() {
        return isBusiness;
    }

    @Override
    public void take(List<Told> notices, Consumer<Boolean> onDone) {
        List<Told> wanted =
                notices.stream().filter(told -> types.test(told.type())).toList();
        if (wanted.isEmpty()) {
            onDone.accept(true);
            return;
        }
        worker.executeBlocking(() -> send(wanted)).compose(sent -> sent).onComplete(result -> {
            log(result);
            onDone.accept(result.succeeded());
        });
    }

    @Override
    public void lags(int partition, long events) {
        lags.put(partition, events);
    }

    /** Registers the meter of its lag, and returns itself. */
    public KafkaSink metered(MeterRegistry registry) {
        Gauge.builder(
                        "windlass.kafka.sink.lag.events",
                        () -> lags.values().stream().mapToLong(Long::longValue).sum())
                .description("Logged events that wait to be sent to Kafka, in the partitions that this node leads")
                .tag("topic", settings.topic())
                .register(registry);
        return this;
    }

    @Override
    public void stop() {
        isStopped = true;
        drop(producer.get());
    }

    /** Retries until the first success; after that, sends reveal whether Kafka is reachable. */
    private void connect() {
        worker.executeBlocking(this::connected).onComplete(result -> {
            log(result);
            if (result.failed() && !isStopped) {
                vertx.setTimer(PAUSE_MILLIS, timer -> connect());
            }
        });
    }

    private void log(AsyncResult<?> result) {
        if (result.succeeded()) {
            status.succeeded();
        } else if (!isStopped) {
            status.failed(result.cause());
        }
    }

    /** Completes when Kafka has all notices. The callback handles each record's outcome. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private Future<Void> send(List<Told> notices) {
        Producer<String, String> current = connected();
        Promise<Void> sent = Promise.promise();
        AtomicInteger missing = new AtomicInteger(notices.size());
        for (Told told : notices) {
            current.send(record(told), (stored, problem) -> {
                if (problem != null) {
                    drop(current);
                    sent.tryFail(problem);
                } else if (missing.decrementAndGet() == 0) {
                    sent.complete();
                }
            });
        }
        return sent.future();
    }

    /**
     * Returns a producer with the topic's metadata loaded. Throws if the brokers are unreachable.
     */
    private Producer<String, String> connected() {
        if (producer.get() == null) {
            KafkaProducer<String, String> made = KafkaProducer.create(vertx, settings.producer());
            producer.set(made.unwrap());
        }
        Producer<String, String> current = producer.get();
        try {
            current.partitionsFor(settings.topic());
            return current;
        } catch (RuntimeException e) {
            // A new producer resolves the host names again.
            drop(current);
            throw e;
        }
    }

    private void drop(Producer<String, String> closed) {
        if (closed != null && producer.compareAndSet(closed, null)) {
            closed.close(Duration.ZERO);
        }
    }

    private ProducerRecord<String, String> record(Told told) {
        return new ProducerRecord<>(
                settings.topic(),
                told.notice().key(),
                JsonWriter.write(out -> {
                            out.text("position", told.moment().position());
                            out.text("type", told.type());
                            out.text("time", Timestamps.format(told.moment().timeNanos()));
                            out.number("tenant", told.notice().tenant());
                            out.object("data", told.notice().data());
                        })
                        .toString());
    }
}
