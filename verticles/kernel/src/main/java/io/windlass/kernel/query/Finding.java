package io.windlass.kernel.query;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The result of a question.
 *
 * @param <S> the state of the feature
 */
public sealed interface Finding<S> {
    /** The answer. */
    record Found<S>(Answer answer) implements Finding<S> {}

    /**
     * The answer needs an event, which the kernel reads from the log first.
     *
     * @param sequence the event's sequence
     * @param reader continues with the event, on the partition's loop
     * @param whenExpired the answer if the log no longer has the event; if empty, the question is
     *     refused in that case
     */
    record Logged<S>(long sequence, EventReader<S> reader, Optional<Supplier<Answer>> whenExpired)
            implements Finding<S> {
        /** Requires the event: the question is refused if it has expired. */
        public Logged(long sequence, EventReader<S> reader) {
            this(sequence, reader, Optional.empty());
        }
    }

    /**
     * The answer needs many events, which are read one after the other on a worker.
     *
     * @param trace reads the events
     * @param givesWay whether it is a step of a long report, which pauses while the partition is busy with writes
     */
    record Traced<S>(Trace<S> trace, boolean givesWay) implements Finding<S> {
        public Traced(Trace<S> trace) {
            this(trace, false);
        }
    }

    /**
     * The answer arrives asynchronously from outside the partition.
     *
     * @param source calls the given callback once, on any thread
     */
    record Later<S>(Consumer<Consumer<Answer>> source) implements Finding<S> {}

    /**
     * A long poll: there is no answer yet, so the question is repeated after each change until it
     * times out.
     *
     * @param news signals when to repeat the question
     * @param waitNanos the timeout, counted from the first attempt
     * @param otherwise the answer on timeout
     */
    record Awaited<S>(News news, long waitNanos, Answer otherwise) implements Finding<S> {}

    /** A one-shot notification that committed rows have changed. Used on the partition's loop. */
    @FunctionalInterface
    interface News {
        /**
         * Registers {@code onNews} to run at the next change.
         *
         * @return an action that unregisters the callback; safe to run after it has fired
         */
        Runnable await(Runnable onNews);

        /** Calls back for these news and for {@code other}. */
        default News or(News other) {
            return onNews -> {
                Runnable cancel = await(onNews);
                Runnable cancelOther = other.await(onNews);
                return () -> {
                    cancel.run();
                    cancelOther.run();
                };
            };
        }
    }

    /** Answers with {@code document}, or refuses with {@code missing} if it is empty. */
    static <S> Finding<S> found(Optional<? extends Document> document, Rejection missing) {
        return new Found<>(document.map(Answer::done).orElseGet(() -> Answer.rejected(missing)));
    }

    /** A search through the log. */
    @FunctionalInterface
    interface Trace<S> {
        /**
         * Reads events, and returns a function that builds the answer on the partition's loop. If a
         * read of {@code log} throws, the call may be repeated: note no progress before the events
         * that it stands for are safe.
         */
        Function<S, Finding<S>> read(LoggedEvents<S> log);
    }

    /** Continues a question with an event read from the log. */
    @FunctionalInterface
    interface EventReader<S> {
        /**
         * Returns the answer, or asks for another event; {@code moment} is the position and time of
         * {@code event}.
         */
        Finding<S> read(S committed, Event<S> event, Moment moment);
    }
}
