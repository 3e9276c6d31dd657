package io.windlass.kernel.packed;

import io.windlass.base.check.Invariant;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.table.Key;
import java.util.Optional;

/**
 * An event of a protocol whose steps travel between two partitions in {@linkplain Run runs}. The
 * log is the only durable copy of a step, so the events for one partition are linked backwards.
 *
 * @param <S> the state of the feature
 */
public interface RunEvent<S> extends Event<S>, Run.Body, LinkedStep {
    /** The number of the partition that gets its step; 0 if it has none. */
    int receiver();

    /** Whether it begins a {@link LastingCommand}. */
    default boolean isBeginning() {
        return false;
    }

    /**
     * The sequence at which the command began that this event ends; 0 if it ends none. Its answer
     * is then that of the command.
     */
    default long begun() {
        return 0;
    }

    /** Whether the command that it ends has succeeded, so that {@link PackedCommands#succeeded} takes it. */
    boolean hasSucceeded();

    /** The name of the business event that it stands for, if any. */
    Optional<String> businessEvent();

    /** The first of the two numbers that such a command has as its result. */
    default long firstResult() {
        return 0;
    }

    default long secondResult() {
        return 0;
    }

    /** The {@link LastingCommand#outcomeKey} of the command that it ends. */
    default Key outcomeKey(S state) {
        throw new Invariant("this event ends no command");
    }
}
