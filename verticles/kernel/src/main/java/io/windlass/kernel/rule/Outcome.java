package io.windlass.kernel.rule;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.answer.Unavailable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a command.
 *
 * @param <S> the state of the feature
 */
public sealed interface Outcome<S> {
    /**
     * The command logs events: facts, or a refusal that is final for its id. The last event makes
     * the answer.
     *
     * @param events at least one; all are written in the same frame
     * @param fallback logged instead while the cluster writes an older format than that of {@code
     *     events}
     * @param answer replaces that of the last event. Such an outcome may be larger than a frame: it then takes
     *     consecutive frames, between which nothing is decided or read
     */
    record Logged<S>(List<Event<S>> events, List<Event<S>> fallback, Optional<Answer> answer) implements Outcome<S> {
        public Logged(List<Event<S>> events, List<Event<S>> fallback) {
            this(events, fallback, Optional.empty());
        }

        /** Events that wait for their format: until then the command is refused. */
        public Logged(List<Event<S>> events) {
            this(events, List.of());
        }

        /** The index of the event that makes the answer: the last of its own feature. */
        public int answering() {
            int last = events.size() - 1;
            while (events.get(last).foreign().isPresent()) {
                last--;
            }
            return last;
        }

        /** The same outcome, with {@code first} logged before it. */
        public Logged<S> behind(Event<S> first) {
            return new Logged<>(join(first, events), fallback.isEmpty() ? fallback : join(first, fallback));
        }

        /** The same outcome with {@code event} before its last one. Older logs and formats go without it. */
        public Logged<S> preferablyWith(Event<S> event) {
            List<Event<S>> all = new ArrayList<>(events);
            all.add(all.size() - 1, event);
            return new Logged<>(List.copyOf(all), fallback.isEmpty() ? events : fallback);
        }

        private static <S> List<Event<S>> join(Event<S> first, List<Event<S>> rest) {
            return Stream.concat(Stream.of(first), rest.stream()).toList();
        }
    }

    /**
     * The id was decided before; an {@link IdempotentCommand} answers from that event.
     *
     * @param sequence where the first decision is logged
     */
    record Recalled<S>(long sequence) implements Outcome<S> {}

    /** Nothing is logged; the answer holds for the rows the decision saw. */
    record Answered<S>(Answer answer) implements Outcome<S> {}

    /** An outcome that logs one event. */
    static <S> Outcome<S> logged(Event<S> event) {
        return new Logged<>(List.of(event));
    }

    /**
     * An outcome that logs {@code newer}, or {@code older} during an upgrade. Once no upgrade writes {@code older}, it
     * still verifies old logs, whose commands a replay decides again.
     */
    static <S> Outcome<S> preferring(Event<S> newer, Event<S> older) {
        return new Logged<>(List.of(newer), List.of(older));
    }

    /** The outcome of a command that no supported release sends. A replay does not compare its logged events. */
    static <S> Outcome<S> retired() {
        return answered(Unavailable.RETIRED);
    }

    /** An answer that logs nothing. */
    static <S> Outcome<S> answered(Answer answer) {
        return new Answered<>(answer);
    }

    /** A refusal that logs nothing. */
    static <S> Outcome<S> refused(Rejection rejection) {
        return answered(Answer.rejected(rejection));
    }
}
