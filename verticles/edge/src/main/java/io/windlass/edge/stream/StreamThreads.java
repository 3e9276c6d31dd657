package io.windlass.edge.stream;

import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Service;
import io.windlass.kernel.ports.MemoryPool;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** The stream threads of a node, one for each feature with open streams. Any thread. */
public final class StreamThreads {
    private final Map<Feature<?>, StreamThread<?>> threads = new ConcurrentHashMap<>();
    private final Set<LongSupplier> lags = ConcurrentHashMap.newKeySet();

    /** Counts the lag of a stream until the result is run. */
    public Runnable measure(LongSupplier lag) {
        lags.add(lag);
        return () -> lags.remove(lag);
    }

    /** The lag of the stream that is furthest behind, in logged events. */
    public long lag() {
        return lags.stream().mapToLong(LongSupplier::getAsLong).max().orElse(0);
    }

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
