package io.windlass.kernel.table;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

/**
 * The frozen chunks that may still be read. One that nobody releases is forgotten when it becomes unreachable. Used on
 * the partition's loop.
 */
final class OpenCuts {
    private final List<WeakReference<FrozenChunks<?>>> open = new ArrayList<>();

    void add(FrozenChunks<?> frozen) {
        open.removeIf(OpenCuts::isClosed);
        if (!frozen.isReleased()) {
            open.add(new WeakReference<>(frozen));
        }
    }

    /** See {@link FrozenChunks#save}. */
    boolean save(int chunk, int offset, int count) {
        boolean isShared = false;
        for (int i = 0; i < open.size(); i++) {
            FrozenChunks<?> frozen = open.get(i).get();
            isShared |= frozen != null && frozen.save(chunk, offset, count);
        }
        return isShared;
    }

    /** See {@link FrozenChunks#detach}. */
    void detach(int chunk) {
        for (int i = 0; i < open.size(); i++) {
            FrozenChunks<?> frozen = open.get(i).get();
            if (frozen != null) {
                frozen.detach(chunk);
            }
        }
    }

    /** The bytes that only these cuts hold. */
    long memoryBytes() {
        open.removeIf(OpenCuts::isClosed);
        long bytes = 0;
        for (int i = 0; i < open.size(); i++) {
            FrozenChunks<?> frozen = open.get(i).get();
            bytes += frozen == null ? 0 : frozen.memoryBytes();
        }
        return bytes;
    }

    static boolean isClosed(WeakReference<FrozenChunks<?>> reference) {
        FrozenChunks<?> frozen = reference.get();
        return frozen == null || frozen.isReleased();
    }
}
