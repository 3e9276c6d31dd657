package io.windlass.edge.locations;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.spi.locations.Positions;
import io.windlass.kernel.spi.locations.Trails;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;

/**
 * Gives a partition's new leader the last locations from the history. Once it has led for {@code
 * freshNanos}, it has received every location that is still active.
 */
public record TrailPositions(Trails trails, Clock clock, long freshNanos) implements Positions {
    /** The locations that one read returns; a thing that has more is read on. */
    private static final int PAGE = 1_000;

    @Override
    public void tell(Trails.Thing thing, Trails.Location step, long endNanos) {}

    @Override
    public void erase(Trails.Thing thing) {}

    @Override
    public Following open() {
        return new Loader(clock.epochNanos());
    }

    private record Loaded(Trails.Thing thing, Optional<Trails.Location> last) {}

    private final class Loader implements Following {
        private final long openedNanos;
        private final Set<Id128> loading = new HashSet<>();
        private final Queue<Loaded> loaded = new ConcurrentLinkedQueue<>();

        Loader(long openedNanos) {
            this.openedNanos = openedNanos;
        }

        @Override
        public boolean isThere() {
            return clock.epochNanos() < openedNanos + freshNanos;
        }

        @Override
        public boolean isLoading(Id128 thing) {
            return loading.contains(thing);
        }

        @Override
        public void add(Trails.Thing thing) {
            if (loading.add(thing.key())) {
                read(thing, clock.epochNanos() - freshNanos);
            }
        }

        private void read(Trails.Thing thing, long fromNanos) {
            trails.read(thing.key(), fromNanos, Long.MAX_VALUE, PAGE, read -> {
                List<Trails.Location> steps = read.orElse(List.of());
                Optional<Trails.Location> last = steps.stream().reduce((one, next) -> next);
                if (steps.size() == PAGE && last.get().timeNanos() > fromNanos) {
                    read(thing, last.get().timeNanos());
                } else {
                    loaded.add(new Loaded(thing, last));
                }
            });
        }

        @Override
        public void remove(Trails.Thing thing) {}

        @Override
        public void take(BiConsumer<Trails.Thing, Trails.Location> reader) {
            for (Loaded one = loaded.poll(); one != null; one = loaded.poll()) {
                loading.remove(one.thing().key());
                if (one.last().isPresent()) {
                    reader.accept(one.thing(), one.last().get());
                }
            }
        }

        @Override
        public void close() {}
    }
}
