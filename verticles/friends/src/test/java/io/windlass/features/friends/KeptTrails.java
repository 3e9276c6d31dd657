package io.windlass.features.friends;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.spi.locations.Trails;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The steps of all things in their order, each once, as a read of the files returns them. */
final class KeptTrails implements Trails {
    final Set<Location> steps = new LinkedHashSet<>();

    @Override
    public void add(Thing thing, Location step) {
        steps.add(step);
    }

    @Override
    public void erase(Id128 thing, long untilNanos) {

        steps.clear();
    }

    @Override
    public void read(
            Id128 thing, long fromNanos, long toNanos, int countMax, Consumer<Optional<List<Location>>> onRead) {
        onRead.accept(Optional.of(steps.stream()
                .filter(step -> step.timeNanos() >= fromNanos)
                .limit(countMax)
                .toList()));
    }
}
