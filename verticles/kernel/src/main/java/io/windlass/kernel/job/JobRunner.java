package io.windlass.kernel.job;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.JobFeature;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the jobs of one feature in one partition, one at a time. Used on the partition's loop.
 *
 * @param <S> the state of the feature
 */
public final class JobRunner<S> {
    /** The pause after a job that did not reach its end. */
    private static final long PAUSE_NANOS = 5_000_000_000L;

    private final Feature<S> feature;
    private final Clock clock;
    private final Consumer<Answer> onRefusal;
    private Optional<LogJob<S>> job = Optional.empty();

    /** The replica that a step is under way in. */
    private Optional<Partition> busy = Optional.empty();

    private Supplier<Deadlines> deadlines;
    private long restsUntil;

    /** Creates a runner; {@code onRefusal} takes the answer that has ended a job early. */
    public JobRunner(Feature<S> feature, Clock clock, Consumer<Answer> onRefusal) {
        this.feature = feature;
        this.clock = clock;
        this.onRefusal = onRefusal;
        this.restsUntil = clock.monotonicNanos();
    }

    /** Begins a job if one is due and none runs. */
    public void poll(Partition partition, Supplier<Deadlines> timer) {
        deadlines = timer;
        if (busy.isEmpty() && clock.monotonicNanos() - restsUntil >= 0) {
            busy = Optional.of(partition);
            step(partition);
        } else {
            deadlines.get().again();
        }
    }

    /** Ends the running job, because its replica stops. */
    public void stop() {
        busy = Optional.empty();
        end();
    }

    private void step(Partition partition) {
        List<Command<S>> made = new ArrayList<>();
        partition.ask(
                feature,
                (rows, now) ->
                        next(rows).<Finding<S>>map(step -> traced(step, made)).orElseGet(Lookup::done),
                reply -> {
                    if (made.isEmpty()) {
                        goOn(partition, reply);
                    } else {
                        partition.submit(feature, made.get(0), done -> goOn(partition, done));
                        partition.tick();
                    }
                });
    }

    /** A job that has ended is followed by the next at once. */
    private Optional<LogJob.Step<S>> next(S rows) {
        Optional<LogJob.Step<S>> step = job.flatMap(one -> one.next(rows, clock.epochNanos()));
        if (step.isEmpty()) {
            end();
            job = feature instanceof JobFeature<S> own ? own.dueJob(rows, deadlines.get()) : Optional.empty();
            step = job.flatMap(one -> one.next(rows, clock.epochNanos()));
        }
        if (step.isEmpty()) {
            end();
        }
        return step;
    }

    private Finding<S> traced(LogJob.Step<S> step, List<Command<S>> made) {
        return new Finding.Traced<>(log -> {
            step.run(log).ifPresent(made::add);
            return rows -> Lookup.done();
        });
    }

    private void goOn(Partition partition, Reply reply) {
        if (!busy.equals(Optional.of(partition))) {
            return;
        }
        if (!reply.isAccepted()) {
            deadlines.get().again();
        }
        if (job.isPresent() && !reply.isAccepted()) {
            end();
            restsUntil = clock.monotonicNanos() + PAUSE_NANOS;
            onRefusal.accept(reply.answer());
        }
        if (job.isPresent()) {
            step(partition);
        } else {
            busy = Optional.empty();
        }
    }

    private void end() {
        job.ifPresent(LogJob::close);
        job = Optional.empty();
    }
}
