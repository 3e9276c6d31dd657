package io.windlass.edge.kafkawire;

import io.vertx.core.Future;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.TopicCatalog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/** The names of the topic ids that one connection fetches, so that a fetch needs no second read. On its event loop. */
final class TopicNames {
    private final Map<Uuid, Known> known = new HashMap<>();

    /** @param numbers the {@link Broker.Found#topicNumber} that each partition had while the id existed */
    private record Known(String name, Map<Integer, Integer> numbers) {}

    /** Finds topics by their names, or all for none. */
    interface Reader extends Function<List<String>, Future<List<TopicCatalog.TopicState>>> {}

    /** The name of an id; for an unknown one the empty name, which no topic has. */
    String of(Uuid id) {
        return known.containsKey(id) ? known.get(id).name : "";
    }

    /** Looks up the ids that are new. */
    Future<?> learn(List<Uuid> ids, Reader reader) {
        if (known.keySet().containsAll(ids)) {
            return Future.succeededFuture();
        }
        Set<Uuid> wanted = Set.copyOf(ids);
        return reader.apply(List.of()).onSuccess(topics -> {
            known.keySet().retainAll(ids(topics));
            topics.stream()
                    .filter(topic -> wanted.contains(TopicApis.id(topic)))
                    .forEach(topic -> known.putIfAbsent(TopicApis.id(topic), new Known(topic.name(), new HashMap<>())));
        });
    }

    /**
     * Forgets the ids whose name may stand for another topic in a fetch. An id never comes back, so one that exists
     * after the fetch was the one that it has read.
     *
     * @param ids of each item of {@code found}
     */
    Future<?> confirm(List<Uuid> ids, List<Broker.Found> found, Reader reader) {
        List<Integer> doubts = IntStream.range(0, ids.size())
                .filter(i -> known.containsKey(ids.get(i)) && !isAsBefore(known.get(ids.get(i)), found.get(i)))
                .boxed()
                .toList();
        if (doubts.isEmpty()) {
            return Future.succeededFuture();
        }
        return reader.apply(doubts.stream().map(i -> of(ids.get(i))).distinct().toList())
                .onSuccess(topics -> {
                    Set<Uuid> present = ids(topics);
                    for (int i : doubts) {
                        Broker.Found part = found.get(i);
                        if (!present.contains(ids.get(i))) {
                            known.remove(ids.get(i));
                        } else if (part.topicNumber() != 0 && known.containsKey(ids.get(i))) {
                            known.get(ids.get(i))
                                    .numbers
                                    .put(part.wanted().lane().partition(), part.topicNumber());
                        }
                    }
                });
    }

    private static boolean isAsBefore(Known topic, Broker.Found part) {
        return topic.numbers.getOrDefault(part.wanted().lane().partition(), -1) == part.topicNumber();
    }

    private static Set<Uuid> ids(List<TopicCatalog.TopicState> topics) {
        return topics.stream().map(TopicApis::id).collect(Collectors.toSet());
    }
}
