package io.windlass.server.systems;

import io.vertx.core.Vertx;
import io.windlass.edge.external.kafka.KafkaBackend;
import io.windlass.edge.kafkawire.RecordUnpacker;
import io.windlass.features.queue.QueueFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.MemoryPart;
import io.windlass.server.config.NodeConfig;
import java.util.List;
import java.util.Optional;

/**
 * The store of the queue's topics.
 *
 * @param kafka empty if the node's own logs store them
 * @param batches the memory for decompressing and decoding batches
 * @param spreads whether the partitions of new topics spread over the logs
 */
public record QueueBackend(
        Optional<KafkaBackend> kafka, MemoryPool batches, boolean spreads, int founded, Optional<Boolean> pollsAhead) {
    /** Only a placed cluster spreads topics, because a send for several logs takes longer. */
    static QueueBackend of(NodeConfig config, Vertx vertx) {
        return new QueueBackend(
                config.queue().backend().map(settings -> new KafkaBackend(vertx, settings)),
                config.memory().pool(MemoryPart.BATCHES),
                config.peers().placement().replicas() > 0,
                config.groups().of(GroupKind.QUEUE).in(0).partitions(),
                config.queue().pollsAhead());
    }

    /** Returns {@code features} with this store as the queue's back end. */
    public List<Feature<?>> behind(List<Feature<?>> features) {
        return features.stream().<Feature<?>>map(this::behind).toList();
    }

    private Feature<?> behind(Feature<?> feature) {
        if (!(feature instanceof QueueFeature)) {
            return feature;
        }
        QueueFeature queue = new QueueFeature(new RecordUnpacker(batches), spreads, founded, pollsAhead);
        return kafka.map(broker -> queue.backedBy(broker, pollsAhead)).orElse(queue);
    }

    void stop() {
        kafka.ifPresent(KafkaBackend::stop);
    }
}
