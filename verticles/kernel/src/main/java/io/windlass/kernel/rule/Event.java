package io.windlass.kernel.rule;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.answer.Answer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A fact: what has happened, with the command that caused it. Immutable, deterministic, versioned.
 *
 * @param <S> the state of the feature
 */
public interface Event<S> {
    /** The message number, unique across all features, never reused. */
    int type();

    /** Writes the body that {@link MessageType#read} of this type reads. */
    void write(Sink sink);

    /** Changes the state's rows. Cannot fail: everything was checked when it was decided. */
    void evolve(S state, Moment moment);

    /** The answer to the sender of the command, from the event and rows that never change. */
    default Answer answer(S state, Moment moment) {
        return Answer.done();
    }

    /**
     * Completes {@code answer} with values from the committed rows at reply time, such as a rank.
     * These may differ when the command is retried.
     */
    default Answer settled(S committed, Answer answer) {
        return answer;
    }

    /** The notices for external systems, from the event and rows that never change, even archived ones; often none. */
    default List<Notice> notices(S committed, Moment moment) {
        return List.of();
    }

    /**
     * The notices of an inherited event that the heir cannot make, since the rows have gone to this partition. They
     * follow all that the heir has sent, so they must tell the present state.
     */
    default List<Notice> noticesAfterHeir(S committed, Moment moment) {
        return List.of();
    }

    /** The business events that this event stands for, from it and rows that never change. */
    default List<BusinessEvent> businessEvents(S state, Moment moment) {
        return List.of();
    }

    /** Passes on the name of each business event. Frequent events do that without building them. */
    default void countBusinessEvents(S state, Moment moment, Consumer<String> counter) {
        businessEvents(state, moment).forEach(event -> counter.accept(event.name()));
    }

    /**
     * The event that readers of the log get in place of this one. A faster layout of a published
     * event returns that event, so that clients keep its name and its content.
     */
    default Event<S> asShown() {
        return this;
    }

    /** The event that was decided, if this one adds its results: see {@code io.windlass.kernel.results}. */
    default Event<S> withoutResults() {
        return this;
    }

    /** The event of another feature that this one stands for: see {@code io.windlass.kernel.results}. */
    default Optional<Event<?>> foreign() {
        return Optional.empty();
    }

    /** A smaller form without what the rows tell, which the log gets in its place once every node reads that. */
    default Event<S> compact() {
        return this;
    }

    /**
     * This event if its outcome, decided at the sequence {@code first}, is logged {@code by} sequences later. That
     * happens to an outcome of several frames, and changes the events that name an earlier one of them.
     */
    default Event<S> moved(long first, int by) {
        return this;
    }

    /** The inverse of {@link #compact}, from rows that never change. */
    default Event<S> expanded(S state) {
        return this;
    }

    /** Whether this logged event states the same fact as {@code again}, whose layout may be newer. */
    default boolean isSameFact(Event<?> again) {
        return compact().equals(again.compact());
    }

    /** The message number of {@link #asShown}. */
    default int shownType() {
        return type();
    }

    /** The command that caused this event, as it was decided on the state before it. */
    Command<S> cause(S state);
}
