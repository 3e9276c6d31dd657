package io.windlass.server;

import io.vertx.core.Vertx;
import io.windlass.edge.external.kafka.KafkaBackend;
import io.windlass.features.queue.QueueFeature;
import io.windlass.kernel.feature.Feature;
import java.util.List;
import java.util.Optional;

/**
 * The store of the queue's topics.
 *
 * @param kafka empty if the node's own logs store them
 */
record QueueBackend(Optional<KafkaBackend> kafka) {
    static QueueBackend of(QueuePlan plan, Vertx vertx) {
        return new QueueBackend(plan.backend().map(settings -> new KafkaBackend(vertx, settings)));
    }

    /** Returns {@code features} with this store as the queue's back end. */
    List<Feature<?>> behind(List<Feature<?>> features) {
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
