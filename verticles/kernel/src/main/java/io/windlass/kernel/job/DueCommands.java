package io.windlass.kernel.job;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.EvictingFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.LogReadingFeature;
import io.windlass.kernel.feature.ScheduledFeature;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits a partition's scheduled commands when they are due. Used on the partition's loop. */
public final class DueCommands {
    /** The least time between two questions to a feature. */
    public static final long PERIOD_NANOS = 250_000_000;

    private static final Answer NOTHING = Answer.done();

    private static final Logger LOG = LoggerFactory.getLogger(DueCommands.class);

    private final List<JobRunner<?>> jobs = new ArrayList<>();

    /** Adds the due commands and jobs of {@code features} to {@code wakeups}. */
    public DueCommands(List<Feature<?>> features, Wakeups wakeups, Clock clock) {
        for (Feature<?> feature : features) {
            JobRunner<?> runner =
                    new JobRunner<>(feature, clock, why -> LOG.info("{}: a job has to pause: {}", feature.name(), why));
            jobs.add(runner);
            wakeups.add(feature, PERIOD_NANOS, (partition, deadlines) -> {
                submit(feature, partition, deadlines);
                runner.poll(partition, deadlines);
            });
        }
    }

    /** Ends the jobs of a replica that stops. */
    public void stop() {
        jobs.forEach(JobRunner::stop);
    }

    /** The answer comes later if the feature reads archived rows. */
    private static <S> void submit(Feature<S> feature, Partition partition, Supplier<Deadlines> deadlines) {
        List<Command<S>> due = new ArrayList<>();
        List<LoggedEvents.Maker<S>> reads = new ArrayList<>();
        partition.ask(
                feature,
                (rows, now) -> {
                    if (feature instanceof ScheduledFeature<S> scheduled) {
                        due.addAll(feature.read(rows, () -> scheduled.due(rows, deadlines.get())));
                    }
                    if (feature instanceof EvictingFeature<S> evicting) {
                        partition
                                .upkeep()
                                .room()
                                .shortOfMemory()
                                .ifPresent(tenants -> due.addAll(evicting.evictions(rows, deadlines.get(), tenants)));
                    }
                    if (feature instanceof LogReadingFeature<S> reading) {
                        reads.addAll(reading.dueFromLog(rows, deadlines.get()));
                    }
                    return new Finding.Found<>(NOTHING);
                },
                done -> {
                    if (!done.isAccepted() || !due.isEmpty() || !reads.isEmpty()) {
                        deadlines.get().again();
                    }
                    due.forEach(command -> partition.submit(feature, command, reply -> {}));
                    reads.forEach(read -> submitAfter(read, feature, partition));
                    partition.tick();
                });
    }

    private static <S> void submitAfter(LoggedEvents.Maker<S> read, Feature<S> feature, Partition partition) {
        List<Command<S>> made = new ArrayList<>();
        Finding.Trace<S> trace = log -> {
            made.add(read.make(log));
            return rows -> new Finding.Found<>(NOTHING);
        };
        partition.ask(feature, (rows, now) -> new Finding.Traced<>(trace), reply -> {
            made.forEach(command -> partition.submit(feature, command, done -> {}));
            partition.tick();
        });
    }
}
