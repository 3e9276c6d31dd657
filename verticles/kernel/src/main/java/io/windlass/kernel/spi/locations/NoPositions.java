package io.windlass.kernel.spi.locations;

import java.util.function.BiConsumer;

/** The no-op implementation, used when no external engine is configured. */
final class NoPositions implements Positions {
    @Override
    public void tell(Trails.Thing thing, Trails.Location step, long endNanos) {}

    @Override
    public void erase(Trails.Thing thing) {}

    @Override
    public Following open() {
        return new Nothing();
    }

    private static final class Nothing implements Following {
        @Override
        public boolean isThere() {
            return false;
        }

        @Override
        public void add(Trails.Thing thing) {}

        @Override
        public void remove(Trails.Thing thing) {}

        @Override
        public void take(BiConsumer<Trails.Thing, Trails.Location> reader) {}

        @Override
        public void close() {}
    }
}
