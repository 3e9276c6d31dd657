package io.windlass.features.friends;

import io.windlass.kernel.spi.locations.Positions;
import io.windlass.kernel.spi.locations.Trails;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Places that several towns share, as an engine outside has them. */
final class SharedPlaces implements Positions {
    private final Map<Trails.Thing, Trails.Location> newest = new HashMap<>();
    private final List<Reader> readers = new ArrayList<>();

    /** The number of channels with a subscriber. */
    int followed() {
        return readers.stream().mapToInt(reader -> reader.things.size()).sum();
    }

    @Override
    public void erase(Trails.Thing thing) {
        newest.remove(thing);
    }

    @Override
    public void tell(Trails.Thing thing, Trails.Location step, long endNanos) {
        newest.put(thing, step);
        readers.forEach(reader -> reader.hear(thing));
    }

    @Override
    public Following open() {
        Reader reader = new Reader();
        readers.add(reader);
        return reader;
    }

    private final class Reader implements Following {
        private final Set<Trails.Thing> things = new HashSet<>();
        private final List<Trails.Thing> news = new ArrayList<>();

        private void hear(Trails.Thing thing) {
            if (things.contains(thing) && newest.containsKey(thing)) {
                news.add(thing);
            }
        }

        @Override
        public void add(Trails.Thing thing) {
            things.add(thing);
            hear(thing);
        }

        @Override
        public void remove(Trails.Thing thing) {
            things.remove(thing);
        }

        @Override
        public void take(BiConsumer<Trails.Thing, Trails.Location> reader) {
            news.forEach(thing -> reader.accept(thing, newest.get(thing)));
            news.clear();
        }

        @Override
        public void close() {
            things.clear();
        }
    }
}
