package io.windlass.server.systems;

import io.vertx.core.Vertx;
import io.windlass.edge.external.kafka.KafkaBackend;
import io.windlass.features.queue.QueueFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.server.config.QueueConfig;
import java.util.List;
import java.util.Optional;

/**
 * The store of the queue's topics.
 *
 * @param kafka empty if the node's own logs store them
 */
public record QueueBackend(Optional<KafkaBackend> kafka) {
    static QueueBackend of(QueueConfig config, Vertx vertx) {
        return new QueueBackend(
                config.backend().map(settings -> new KafkaBackend(vertx, settings)));
    }

    /** Returns {@code features} with this store as the queue's back end. */
    public List<Feature<?>> behind(List<Feature<?>> features) {
        return features.stream().<Feature<?>>map(this::behind).toList();
    }

    private Feature<?> behind(Feature<?> feature) {
        return feature instanceof QueueFeature queue && kafka.isPresent()
                ? queue.backedBy(kafka.get())
                : feature;
    }

    void stop() {
        kafka.ifPresent(KafkaBackend::stop);
    }
}
