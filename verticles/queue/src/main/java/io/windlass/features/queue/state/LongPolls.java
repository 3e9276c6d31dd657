package io.windlass.features.queue.state;

import io.windlass.kernel.query.Finding;
import io.windlass.kernel.record.RecordFollower;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Wakes long-polling queries when a row changes.
 *
 * @param <K> the key that queries wait on
 * @param <R> the row type
 */
public final class LongPolls<K, R> implements RecordFollower<R> {
    private static final int ENTRY_BYTES = 200;

    private final Function<R, K> key;
    private final Map<K, Set<Runnable>> waiting = new HashMap<>();

    LongPolls(Function<R, K> key) {
        this.key = key;
    }

    /** Subscribes to the next change of any row in {@code keys}. */
    public Finding.News in(List<K> keys) {
        return onNews -> {
            keys.forEach(id ->
                    waiting.computeIfAbsent(id, none -> new LinkedHashSet<>()).add(onNews));
            return () -> keys.forEach(id -> leave(id, onNews));
        };
    }

    private void leave(K id, Runnable own) {
        Set<Runnable> others = waiting.get(id);
        if (others != null && others.remove(own) && others.isEmpty()) {
            waiting.remove(id);
        }
    }

    @Override
    public void leaves(int row, R record) {
        wake(record);
    }

    @Override
    public void enters(int row, R record) {
        wake(record);
    }

    private void wake(R record) {
        Set<Runnable> all = waiting.remove(key.apply(record));
        if (all != null) {
            new ArrayList<>(all).forEach(Runnable::run);
        }
    }

    @Override
    public long memoryBytes() {
        return (long) waiting.size() * ENTRY_BYTES;
    }
}
