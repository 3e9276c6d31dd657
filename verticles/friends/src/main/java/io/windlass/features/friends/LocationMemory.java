package io.windlass.features.friends;

import io.windlass.features.friends.state.Sighting;
import io.windlass.kernel.ports.MemoryPool;
import io.windlass.kernel.ports.memory.PartMemory;

/** Counts the current locations of all partitions of a node as a cache, so they never cause a refusal. Any thread. */
final class LocationMemory {
    /** A sighting with its key and its entry in a map, without the characters of the user's id. */
    private static final int SIGHTING_BYTES = 184;

    private final PartMemory part;
    private final MemoryPool locations;

    LocationMemory(PartMemory part) {
        this.part = part;
        this.locations = part.pool().share(part.pool().limit());
    }

    void add(Sighting sighting) {
        locations.acquire(bytes(sighting));
    }

    void remove(Sighting sighting) {
        locations.release(bytes(sighting));
    }

    /** Whether the locations take more than is free. They keep the size of the part's reserve in a full pool. */
    boolean isExceeded() {
        return locations.used() > Math.max(part.pool().reserve(), part.freeForCaches());
    }

    private static int bytes(Sighting sighting) {
        return SIGHTING_BYTES + sighting.user().length();
    }
}
