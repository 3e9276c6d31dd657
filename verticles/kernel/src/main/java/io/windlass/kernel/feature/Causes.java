package io.windlass.kernel.feature;

import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The causes that a feature's events have in other partitions of their group. A restore keeps an event only together
 * with them. It asks about each of the last events of a backup before it applies it, possibly several times.
 *
 * @param <S> the state of the feature
 */
@FunctionalInterface
public interface Causes<S> {
    /** The indexes of the logs that have yet to apply a cause of {@code event}, which is next in {@code log}. */
    IntStream missing(Event<S> event, int log);

    /** The answer for an event with one cause, which lies in {@code log}. */
    static IntStream unless(boolean isApplied, int log) {
        return isApplied ? IntStream.empty() : IntStream.of(log);
    }

    /** A log as far as it is applied. */
    interface Log<S> {
        S rows();

        Moment newest();

        /** Whether an idempotent command has yet to take effect. */
        default boolean wouldLog(Command<S> command) {
            return command.decide(rows(), newest()) instanceof Outcome.Logged;
        }

        /**
         * Whether no {@code cause} is still to come. False if the log ends before that is certain.
         *
         * @param sequel an event that follows all causes
         */
        boolean isPast(Predicate<Event<S>> cause, Predicate<Event<S>> sequel);
    }

    /** For events that depend on no other log. */
    static <S> Causes<S> none() {
        return (event, log) -> IntStream.empty();
    }
}
