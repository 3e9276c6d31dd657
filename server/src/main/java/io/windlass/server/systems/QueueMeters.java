package io.windlass.server.systems;

import static io.windlass.features.queue.QueueFigure.Kind.DEAD;
import static io.windlass.features.queue.QueueFigure.Kind.DELAYED;
import static io.windlass.features.queue.QueueFigure.Kind.EXPIRED;
import static io.windlass.features.queue.QueueFigure.Kind.LAG;
import static io.windlass.features.queue.QueueFigure.Kind.OLDEST;
import static io.windlass.features.queue.QueueFigure.Kind.OPEN;
import static io.windlass.features.queue.QueueFigure.Kind.UNCONSUMED;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.features.queue.QueueFeature;
import io.windlass.features.queue.QueueFigure;
import io.windlass.features.queue.QueueFigure.Kind;
import io.windlass.features.queue.SpreadReaders;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** The meters of consumer groups and delayed messages in the logs that this node leads. */
final class QueueMeters {
    static final long PERIOD_MILLIS = 5_000;

    private final QueueFeature queue;
    private final LongSupplier timeNanos;
    private final MeterRegistry registry;
    private final Map<Kind, MultiGauge> gauges = new EnumMap<>(Kind.class);
    private final Map<PartitionVerticle, Map<QueueFigure, Long>> logs = new ConcurrentHashMap<>();
    private volatile Map<QueueFigure, Long> values = Map.of();
    private volatile List<SpreadReaders.Reading> readers = List.of();

    QueueMeters(QueueFeature queue, LongSupplier timeNanos, MeterRegistry registry) {
        this.timeNanos = timeNanos;
        this.queue = queue;
        this.registry = registry;
        gauge(LAG, "windlass_queue_lag_messages", "Undelivered and open messages of a group");
        gauge(OLDEST, "windlass_queue_lag_seconds", "Age of the oldest message of the lag that is due");
        gauge(OPEN, "windlass_queue_open_messages", "Messages that are with a member, or set aside for the next one");
        gauge(DEAD, "windlass_queue_dead_letters", "Dead letters of a consumer group");
        gauge(
                EXPIRED,
                "windlass_queue_expired_messages",
                "Messages that were deleted before a group had finished them");
        gaugeOfTopics(DELAYED, "windlass_queue_delayed_messages", "Messages that wait for their deliver_at");
        gaugeOfTopics(
                UNCONSUMED, "windlass_queue_unconsumed_messages", "Messages of a topic that no consumer group reads");
    }

    private void gauge(Kind kind, String name, String help) {
        gauges.put(
                kind,
                MultiGauge.builder(name)
                        .description(help)
                        .tags("tenant", "", "topic", "", "group", "")
                        .register(registry));
    }

    private void gaugeOfTopics(Kind kind, String name, String help) {
        gauges.put(
                kind,
                MultiGauge.builder(name)
                        .description(help)
                        .tags("tenant", "", "topic", "")
                        .register(registry));
    }

    /** Any thread. */
    void serve(PartitionVerticle host) {
        if (host.settings().features().contains(queue)) {
            host.schedule(wakeups -> wakeups.add(queue, PERIOD_MILLIS * 1_000_000, (partition, deadlines) -> {
                Map<QueueFigure, Long> found = new HashMap<>();
                partition.ask(queue, QueueFigure.measure(readers, found), reply -> {
                    if (reply.isAccepted()) {
                        logs.put(host, found);
                        publish();
                    } else {
                        deadlines.get().again();
                    }
                });
            }));
        }
    }

    /** Learns the readers of spread topics, and publishes. The last ones stay while a log does not answer. */
    void refresh(NodeService service) {
        if (!logs.isEmpty() && SpreadReaders.mayExist(service)) {
            service.run(queue, SpreadReaders.find(found -> readers = found), reply -> {});
        }
        publish();
    }

    /** Adds up the logs, and drops the series of those that another node leads now. Any thread. */
    private synchronized void publish() {
        logs.keySet().removeIf(host -> !host.leadership().isHere());
        Map<QueueFigure, Long> all = new HashMap<>();
        logs.values()
                .forEach(log -> log.forEach(
                        (figure, value) -> all.merge(figure, value, figure.kind() == OLDEST ? Long::min : Long::sum)));
        values = all;
        gauges.forEach((kind, gauge) -> gauge.register(all.keySet().stream()
                .filter(figure -> figure.kind() == kind)
                .<MultiGauge.Row<?>>map(this::row)
                .toList()));
    }

    private MultiGauge.Row<?> row(QueueFigure figure) {
        Tags tags = Tags.of("tenant", Integer.toString(figure.tenant()), "topic", figure.topic());
        return MultiGauge.Row.of(
                figure.kind() == DELAYED || figure.kind() == UNCONSUMED ? tags : tags.and("group", figure.group()),
                () -> figure.kind() == OLDEST
                        ? Math.max(0, timeNanos.getAsLong() - values.getOrDefault(figure, Long.MAX_VALUE))
                                / 1_000_000_000
                        : values.getOrDefault(figure, 0L));
    }
}
