package io.windlass.edge.stream;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.ports.MemoryPool;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The stream threads of a node, one for each feature with open streams. Any thread. */
public final class StreamThreads {
    private final Map<Feature<?>, StreamThread<?>> threads = new ConcurrentHashMap<>();

    /**
     * The thread of a feature; empty before its partitions are served, and a new one after they have split.
     *
     * @param replies the memory of which streams take a share
     */
    @SuppressWarnings("unchecked") // Each thread is kept under its own feature.
    public <S> Optional<StreamThread<S>> of(Feature<S> feature, Service service, MemoryPool replies) {
        return Optional.ofNullable((StreamThread<S>) threads.compute(feature, (any, known) -> {
            List<Service.Tail> tails = service.tails(feature);
            return tails.isEmpty() || (known != null && known.reads(tails))
                    ? known
                    : new StreamThread<>(feature, tails, replies);
        }));
    }
}
