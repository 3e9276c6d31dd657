package io.windlass.server.chaos.year;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runs a task for each item, each on a thread of its own. */
final class SideBySide {
    private SideBySide() {}

    static <T> CompletableFuture<Void> start(List<T> items, Consumer<T> task) {
        return CompletableFuture.allOf(items.stream()
                .map(item -> CompletableFuture.runAsync(() -> task.accept(item), work -> new Thread(work).start()))
                .toArray(CompletableFuture<?>[]::new));
    }
}
