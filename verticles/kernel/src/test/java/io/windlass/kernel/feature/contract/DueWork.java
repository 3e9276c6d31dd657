package io.windlass.kernel.feature.contract;

import io.windlass.kernel.query.LogJob;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The timers and the jobs of a run, for a test that chooses when each takes its turn. */
public record DueWork<S>(LiveRun<S> run) {
    /** Advances time, and submits the commands that become due. It runs no job and no errand. */
    public void pass(Duration time) {
        run.time += time.toNanos();
        run.read(() -> Abroad.commands(run, run.committed, run.time)).forEach(run::submit);
        run.commitAll();
    }

    /** The job that is due now, if any. */
    public Optional<LogJob<S>> dueJob() {
        return OptionalParts.dueJob(run.feature(), committed(), Deadlines.at(run.time));
    }

    /**
     * Takes the next step of a job, and returns its command if it has one; empty after the last.
     */
    public Optional<List<Command<S>>> step(LogJob<S> job) {
        ReadLog<S> log = new ReadLog<>(run, run.log().get(run.log().size() - 1).moment());
        return job.next(committed(), run.time)
                .map(step -> step.run(log).stream().toList());
    }

    /** Runs the job that is due to its end; false if there is none. */
    public boolean runJob() {
        Optional<LogJob<S>> job = dueJob();
        for (var made = job.flatMap(this::step); made.isPresent(); made = job.flatMap(this::step)) {
            made.get().forEach(run::submit);
            run.commitAll();
        }
        job.ifPresent(LogJob::close);
        return job.isPresent();
    }

    private S committed() {
        List<S> rows = new ArrayList<>();
        run.ask((committed, now) -> Lookup.done(rows::add, committed));
        return rows.get(0);
    }
}
