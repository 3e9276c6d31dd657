package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/** The names of the topic ids that one connection fetches, so that a fetch needs no second read. On its event loop. */
final class TopicNames {
    /** For this long the id of a deleted topic still stands for its name. */
    private static final long KEPT_NANOS = 10_000_000_000L;

    private final Map<Uuid, String> names = new HashMap<>();
    private long readNanos;

    /** The names of those {@code ids} that exist. {@code reader} finds topics by their names, or all for none. */
    Future<Map<Uuid, String>> of(List<Uuid> ids, Function<List<String>, Future<List<TopicCatalog.TopicState>>> reader) {
        boolean areKnown = names.keySet().containsAll(ids);
        if (areKnown && System.nanoTime() - readNanos < KEPT_NANOS) {
            return Future.succeededFuture(names);
        }
        return reader.apply(areKnown ? List.copyOf(names.values()) : List.of()).map(topics -> {
            Set<Uuid> wanted = new HashSet<>(ids);
            wanted.addAll(names.keySet());
            names.clear();
            topics.stream()
                    .filter(topic -> wanted.contains(TopicApis.id(topic)))
                    .forEach(topic -> names.put(TopicApis.id(topic), topic.name()));
            readNanos = System.nanoTime();
            return names;
        });
    }
}
