package io.windlass.kernel.query;

import io.windlass.kernel.rule.Command;
import java.util.Optional;

/**
 * Long work of a leader that reads old events and makes commands. It goes in short steps, between
 * which other readers of the log get their turn. A step begins when the command of the one before
 * has been committed; a refusal or a failure ends the job.
 *
 * @param <S> the state of the feature
 */
public interface LogJob<S> {
    /** Chooses the next step, on the partition's loop; empty when the job is done. */
    Optional<Step<S>> next(S committed, long nowNanos);

    /** Frees the job's memory, on the partition's loop. Called once, however the job ends. */
    void close();

    /** A step, which runs on a worker. */
    @FunctionalInterface
    interface Step<S> {
        Optional<Command<S>> run(LoggedEvents<S> log);
    }
}
