package io.windlass.kernel.partition.events;

import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides logged commands again with the present rules, each on the rows that it was decided on,
 * and compares the outcome with the log. History stays as it is: the logged events are applied,
 * whatever the rules say.
 */
public final class Redecision {
    private static final int KEPT_MAX = 20;

    private final int partition;
    private final EventCodec codec;
    private final Tables tables;
    private final List<Difference> first = new ArrayList<>();
    private long commands;
    private long differences;

    /**
     * A command whose outcome would differ now.
     *
     * @param moment where its first event is logged
     * @param logged the name of that event
     * @param now the outcome under the present rules
     */
    public record Difference(Moment moment, String logged, String now) {}

    Redecision(int partition, EventCodec codec, Tables tables) {
        this.partition = partition;
        this.codec = codec;
        this.tables = tables;
    }

    /** The number of commands that were decided again. */
    public long commands() {
        return commands;
    }

    /** The number of commands whose outcome would differ. */
    public long differences() {
        return differences;
    }

    /** The first differences. */
    public List<Difference> first() {
        return List.copyOf(first);
    }

    /** Decides a frame's commands again and applies its logged events. */
    void frame(Consensus.Proposal frame) {
        Source source = new Source(frame.bytes());
        List<EventCodec.Found<?>> events = new ArrayList<>();
        for (int i = 0; i < frame.count(); i++) {
            events.add(codec.read(source));
        }
        int decided = 0;
        for (int i = 0; i < events.size(); i++) {
            Moment moment = new Moment(codec.writer(partition), frame.firstSequence() + i, frame.timeNanos());
            if (i == decided) {
                decided += decide(events.get(i), events.subList(i, events.size()), moment);
            }
            events.get(i).replay(moment);
        }
        codec.endFrame(frame.count());
        tables.settled();
    }

    /** Returns the number of events that the command has led to. */
    private <S> int decide(EventCodec.Found<S> found, List<EventCodec.Found<?>> behind, Moment moment) {
        commands++;
        try {
            S state = found.hosted().decided();
            Command<S> command = found.event().cause(state);
            tables.ageing().decided().clear();
            command.touch(state);
            command.touchBehind(state);
            Outcome<S> outcome = found.hosted().feature().decide(command, state, moment);
            if (outcome.equals(Outcome.retired())) {
                commands--;
                return 1;
            }
            Optional<String> other = difference(outcome, behind);
            other.ifPresent(now -> note(found, moment, now));
            return other.isEmpty() ? matching((Outcome.Logged<S>) outcome, behind) : 1;
        } catch (RuntimeException bug) {
            note(found, moment, "an exception: " + bug);
            return 1;
        }
    }

    private static <S> Optional<String> difference(Outcome<S> outcome, List<EventCodec.Found<?>> logged) {
        if (outcome instanceof Outcome.Logged<S> again) {
            return matching(again, logged) > 0
                    ? Optional.empty()
                    : Optional.of(again.events().get(0).toString());
        }
        return Optional.of(
                outcome instanceof Outcome.Answered<S> answered
                        ? words(answered.answer())
                        : "the outcome of an earlier use of its id");
    }

    /**
     * The number of events of the outcome, or of its fallback, if the log goes on with them; else
     * 0.
     */
    private static <S> int matching(Outcome.Logged<S> outcome, List<EventCodec.Found<?>> logged) {
        for (List<Event<S>> events : List.of(outcome.events(), outcome.fallback())) {
            if (events.size() <= logged.size()
                    && IntStream.range(0, events.size())
                            .allMatch(i -> logged.get(i).event().isSameFact(events.get(i)))) {
                return events.size();
            }
        }
        return 0;
    }

    private static String words(Answer answer) {
        if (answer instanceof Rejected rejected) {
            return rejected.rejection().code();
        }
        return answer instanceof Malformed malformed ? malformed.code() : "nothing to be logged";
    }

    private void note(EventCodec.Found<?> found, Moment moment, String now) {
        differences++;
        if (first.size() < KEPT_MAX) {
            first.add(new Difference(moment, found.event().toString(), now));
        }
    }
}
