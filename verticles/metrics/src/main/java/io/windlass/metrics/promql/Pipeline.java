package io.windlass.metrics.promql;

import io.windlass.metrics.promql.limits.QueryRoom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Evaluates a batch of series on an idle processor while the query's thread loads the next one. Only one batch runs at
 * a time, and the reader gets the columns in order, on the query's thread.
 */
final class Pipeline {
    /** The samples and steps that a batch visits. That is well below a millisecond for a rate. */
    static final int BATCH_WORK = 100_000;

    /** Two batches, each with less than twice that many samples. */
    static final long BYTES = 64L * BATCH_WORK;

    private final Consumer<Column> reader;
    private List<Supplier<Value>> batch = new ArrayList<>();
    private ForkJoinTask<List<Value>> running;
    private long work;

    Pipeline(Consumer<Column> reader) {
        this.reader = reader;
    }

    void add(Supplier<Value> vector, long more) {
        batch.add(vector);
        work += more;
        if (work > BATCH_WORK) {
            advance(true);
        }
    }

    /** Passes all columns to the reader. */
    void drain() {
        while (running != null || !batch.isEmpty()) {
            advance(false);
        }
    }

    private void advance(boolean mayFork) {
        List<Value> done = running == null ? List.of() : running.join();
        List<Supplier<Value>> next = batch;
        batch = new ArrayList<>();
        work = 0;
        running = null;
        if (!next.isEmpty()) {
            running = ForkJoinTask.adapt(() -> next.stream().map(Supplier::get).toList());
            if (mayFork && QueryRoom.hasIdleProcessor()) {
                running.fork();
            } else {
                running.invoke();
            }
        }
        done.forEach(value -> ((Value.Vector) value).columns().forEach(reader));
    }
}
