package io.windlass.edge.node.hosting;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.job.JobRunner;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.ports.Clock;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits a partition's scheduled commands when they are due. Used on the partition's loop. */
final class DueCommands {
    static final long PERIOD_NANOS = 250_000_000;

    private static final Answer NOTHING = Answer.done(out -> {});

    private static final Logger LOG = LoggerFactory.getLogger(DueCommands.class);

    private final List<Feature<?>> features;
    private final Clock clock;
    private final List<JobRunner<?>> jobs = new ArrayList<>();

    DueCommands(List<Feature<?>> features, Clock clock) {
        this.features = features;
        this.clock = clock;
        for (Feature<?> feature : features) {
            jobs.add(new JobRunner<>(
                    feature, clock, why -> LOG.info("{}: a job has to pause: {}", feature.name(), why)));
        }
    }

    /** Ends the jobs of a replica that stops. */
    void stop() {
        jobs.forEach(JobRunner::stop);
    }

    /** Submits all due commands; called periodically while this node leads. */
    void submit(Partition partition) {
        features.forEach(feature -> submit(feature, partition));
        jobs.forEach(runner -> runner.poll(partition));
    }

    /** The answer comes later if the feature reads archived rows. */
    private <S> void submit(Feature<S> feature, Partition partition) {
        List<Command<S>> due = new ArrayList<>();
        List<LoggedEvents.Maker<S>> reads = new ArrayList<>();
        partition.ask(
                feature,
                (rows, now) -> {
                    due.addAll(feature.read(rows, () -> feature.due(rows, clock.epochNanos())));
                    reads.addAll(feature.dueFromLog(rows, clock.epochNanos()));
                    return new Finding.Found<>(NOTHING);
                },
                done -> {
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
