package io.windlass.server.replay;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs tasks in parallel, with one thread per processor. */
final class Together {
    private Together() {}

    /** Returns the results in task order, or throws the first failure in that order. */
    static <T> List<T> run(List<? extends Callable<T>> tasks) throws IOException {
        int processors = Runtime.getRuntime().availableProcessors();
        ExecutorService threads = Executors.newFixedThreadPool(processors);
        try {
            List<Future<T>> started = new ArrayList<>();
            tasks.forEach(task -> started.add(threads.submit(task)));
            List<T> results = new ArrayList<>();
            for (Future<T> task : started) {
                results.add(await(task));
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    /** Waits for a task, and returns its result or throws its failure. */
    static <T> T await(Future<T> task) throws IOException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
