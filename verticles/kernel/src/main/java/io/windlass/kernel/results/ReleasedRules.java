package io.windlass.kernel.results;

import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The differences between today's rules of a feature and those of the releases that logged no results. */
public final class ReleasedRules<S> {
    private final Map<Class<?>, NavigableMap<Integer, UnaryOperator<Object>>> replacements = new HashMap<>();
    private final Map<Class<?>, Computation<Object, S>> computations = new HashMap<>();
    private final Map<Class<?>, Deciding<Object, S>> decisions = new HashMap<>();

    /** The released body of {@link ComputedEvent#compute}. */
    public interface Computation<E, S> {
        void compute(E event, S state, Moment moment);
    }

    /** The released body of {@link Command#decide}. */
    public interface Deciding<C, S> {
        Outcome<S> decide(C command, S state, Moment moment);
    }

    /** Replaces the objects that pass {@link Rulebook#inForce}, usually by those of a subclass. */
    public <R> ReleasedRules<S> replacing(Class<R> type, UnaryOperator<R> released) {
        return replacing(EventWithResults.FORMAT - 1, type, released);
    }

    /** The same for the decisions up to {@code format}, unless an older format has a replacement of its own. */
    public <R> ReleasedRules<S> replacing(int format, Class<R> type, UnaryOperator<R> released) {
        replacements
                .computeIfAbsent(type, any -> new TreeMap<>())
                .put(format, today -> released.apply(type.cast(today)));
        return this;
    }

    /** Replaces the computation of one type of event. */
    public <E extends ComputedEvent<?>> ReleasedRules<S> computing(Class<E> type, Computation<E, S> released) {
        computations.put(type, (event, state, moment) -> released.compute(type.cast(event), state, moment));
        return this;
    }

    /** Replaces the decision of one type of command, but not where another command delegates to it. */
    public <C extends Command<S>> ReleasedRules<S> deciding(Class<C> type, Deciding<C, S> released) {
        decisions.put(type, (command, state, moment) -> released.decide(type.cast(command), state, moment));
        return this;
    }

    <R> R replacement(Class<R> type, int format, R today) {
        var rule =
                replacements.getOrDefault(type, Collections.emptyNavigableMap()).ceilingEntry(format);
        return rule == null ? today : type.cast(rule.getValue().apply(today));
    }

    Optional<Computation<Object, S>> computation(Event<S> event) {
        return Optional.ofNullable(computations.get(event.getClass()));
    }

    Optional<Deciding<Object, S>> decision(Command<S> command) {
        return Optional.ofNullable(decisions.get(command.getClass()));
    }
}
