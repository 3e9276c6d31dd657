package io.windlass.kernel.partition.events;

import io.windlass.base.wire.Source;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.feature.ComputingFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.ports.Consensus;
import io.windlass.kernel.results.ComputedEvent;
import io.windlass.kernel.results.EventWithResults;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Tables;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Decides logged commands again with the present rules, each on the rows that it was decided on,
 * and compares the outcome with the log. History stays as it is: the logged events are applied,
 * whatever the rules say.
 */
public final class Redecision {
    private static final int KEPT_MAX = 20;

    /** Matches the components that grant access, and the bytes at the end of a row, which may hold such. */
    private static final Pattern SECRETS = Pattern.compile("(?<=[sS]ecret=|[tT]oken=|url=)[^,\\]]+|(?<=\\])[0-9a-f]+$");

    private final int partition;
    private final EventCodec codec;
    private final Tables tables;
    private final List<Difference> first = new ArrayList<>();
    private long commands;
    private long differences;

    /**
     * A command whose outcome would differ now.
     *
     * @param moment where its first differing event is logged
     * @param logged that event, with the first of its results that differs
     * @param now the outcome under the present rules
     */
    public record Difference(Moment moment, String logged, String now) {
        /** Hides the secrets, because reports are passed on. */
        public Difference {
            logged = SECRETS.matcher(logged).replaceAll("***");
            now = SECRETS.matcher(now).replaceAll("***");
        }
    }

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
            Outcome<S> outcome = outcome(found, command, behind, moment);
            if (outcome.equals(Outcome.retired())) {
                commands--;
                return 1;
            }
            int same = matching(outcome, behind);
            if (same == 0) {
                note(difference(outcome, behind, moment));
            }
            return Math.max(1, same);
        } catch (RuntimeException bug) {
            note(new Difference(moment, words(found.event()), "an exception: " + bug));
            return 1;
        }
    }

    /** The released rules decide the events that lack results. Other events may stem from any later format. */
    private static <S> Outcome<S> outcome(
            EventCodec.Found<S> found, Command<S> command, List<EventCodec.Found<?>> behind, Moment moment) {
        Feature<S> feature = found.hosted().feature();
        S state = found.hosted().decided();
        if (feature instanceof ComputingFeature && !(found.event() instanceof EventWithResults)) {
            Outcome<S> released = ComputingFeature.decide(feature, EventWithResults.FORMAT - 1, command, state, moment);
            if (found.event() instanceof ComputedEvent || matching(released, behind) > 0) {
                return released;
            }
        }
        Outcome<S> today = feature.decide(command, state, moment);
        if (feature instanceof ComputingFeature && matching(today, behind) == 0) {
            Outcome<S> older = ComputingFeature.decide(feature, EventWithResults.FORMAT, command, state, moment);
            return matching(older, behind) > 0 ? older : today;
        }
        return today;
    }

    private static <S> Difference difference(Outcome<S> outcome, List<EventCodec.Found<?>> logged, Moment first) {
        if (!(outcome instanceof Outcome.Logged<S> again)) {
            String now = outcome instanceof Outcome.Answered<S> answered
                    ? words(answered.answer())
                    : "the outcome of an earlier use of its id";
            return new Difference(first, words(logged.get(0).event()), now);
        }
        int at = IntStream.range(0, Math.min(logged.size(), again.events().size()))
                .filter(i -> !isSame(logged.get(i), again.events().get(i)))
                .findFirst()
                .orElse(0);
        Event<?> then = logged.get(at).event();
        Event<?> now = again.events().get(at);
        Moment moment = new Moment(first.partition(), first.sequence() + at, first.timeNanos());
        return new Difference(moment, words(then) + firstOwnRow(then, now), words(now) + firstOwnRow(now, then));
    }

    /** Describes the first result of {@code event} that {@code other} lacks, if any. */
    private static String firstOwnRow(Event<?> event, Event<?> other) {
        return event instanceof EventWithResults<?> own && other instanceof EventWithResults<?> others
                ? own.rows().stream()
                        .filter(row -> !others.rows().contains(row))
                        .findFirst()
                        .map(row -> " with " + row)
                        .orElse("")
                : "";
    }

    /**
     * The number of events of the outcome, or of its fallback, if the log goes on with them; else
     * 0.
     */
    private static <S> int matching(Outcome<S> outcome, List<EventCodec.Found<?>> logged) {
        if (!(outcome instanceof Outcome.Logged<S> again)) {
            return 0;
        }
        for (List<Event<S>> events : List.of(again.events(), again.fallback())) {
            if (events.size() <= logged.size()
                    && IntStream.range(0, events.size()).allMatch(i -> isSame(logged.get(i), events.get(i)))) {
                return events.size();
            }
        }
        return 0;
    }

    private static boolean isSame(EventCodec.Found<?> logged, Event<?> again) {
        return logged.event().isSameFact(again.foreign().orElse(again));
    }

    private static String words(Event<?> event) {
        return event.withoutResults().toString();
    }

    private static String words(Answer answer) {
        if (answer instanceof Rejected rejected) {
            return rejected.rejection().code();
        }
        return answer instanceof Malformed malformed ? malformed.code() : "nothing to be logged";
    }

    private void note(Difference difference) {
        differences++;
        if (first.size() < KEPT_MAX) {
            first.add(difference);
        }
    }
}
