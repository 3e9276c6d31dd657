package io.windlass.kernel.table;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * A pool of evicted chunks. At high insertion rates, every garbage collection would otherwise have
 * to copy newly allocated chunks.
 *
 * <p>A worker may still read an evicted chunk through a frozen table. A chunk is therefore reused
 * only when all tables frozen before its eviction are released or unreachable.
 */
final class SpareChunks {
    private final ArrayDeque<WeakReference<FrozenChunks<?>>> frozen = new ArrayDeque<>();
    private final ArrayDeque<Spare> spares = new ArrayDeque<>();
    private long made;
    private long gone;

    /** A chunk, and how many tables had been frozen when it was evicted. */
    private record Spare(long[] chunk, long frozenBefore) {}

    /** Registers a frozen table, which may refer to any chunk in use. */
    void shared(FrozenChunks<?> table) {
        forgetWhatIsGone();
        frozen.add(new WeakReference<>(table));
        made++;
    }

    /** Pools {@code chunk}, limiting the pool to half of {@code inUse}. */
    void add(long[] chunk, long inUse) {
        spares.add(new Spare(chunk, made));
        while (spares.size() > inUse / 2) {
            spares.remove();
        }
    }

    /** Takes a chunk that no reader refers to. It is not zeroed. */
    Optional<long[]> take() {
        forgetWhatIsGone();
        return !spares.isEmpty() && spares.element().frozenBefore <= gone
                ? Optional.of(spares.remove().chunk)
                : Optional.empty();
    }

    void clear() {
        spares.clear();
    }

    int count() {
        return spares.size();
    }

    private void forgetWhatIsGone() {
        while (!frozen.isEmpty() && OpenCuts.isClosed(frozen.element())) {
            frozen.remove();
            gone++;
        }
    }
}
