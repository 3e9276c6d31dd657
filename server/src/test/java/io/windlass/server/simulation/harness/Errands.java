package io.windlass.server.simulation.harness;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Feature;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Calls to a node whose outcomes are awaited together. */
public final class Errands {
    private final Scheduler scheduler;
    private final Chance chance;
    private final Caller.Site node;
    private final int partitions;
    private final Pen trace;
    private int open;

    public Errands(Scheduler scheduler, Chance chance, Caller.Site node, int partitions, Pen trace) {
        this.scheduler = scheduler;
        this.chance = chance;
        this.node = node;
        this.partitions = partitions;
        this.trace = trace;
    }

    /** Calls an endpoint until it has an outcome. */
    public void call(Feature<?> feature, String endpoint, Map<String, Object> fields, Consumer<Answer> then) {
        open++;
        new Caller(scheduler, chance, node, partitions).ask(feature, new Call(endpoint, fields), answer -> {
            open--;
            trace.add(endpoint + " " + fields.values() + " " + answer.getClass());
            then.accept(answer);
        });
    }

    /** Runs a task after a short delay. */
    public void later(Runnable action) {
        open++;
        scheduler.after(chance.nanos(5 * Scheduler.SECOND), () -> {
            open--;
            action.run();
        });
    }

    /** Counts an answer among those that are awaited. */
    public <T> Consumer<T> awaited(Consumer<T> then) {
        open++;
        return answer -> {
            open--;
            then.accept(answer);
        };
    }

    /** Whether every call has its outcome. */
    public boolean areDone() {
        return open == 0;
    }

    /** Advances time until the condition holds, and fails if that takes too long. */
    public void until(String late, long end, BooleanSupplier isDone) {
        while (!isDone.getAsBoolean()) {
            scheduler.step();
            Violation.unless(scheduler.now() < end, () -> "liveness: " + late);
        }
    }
}
