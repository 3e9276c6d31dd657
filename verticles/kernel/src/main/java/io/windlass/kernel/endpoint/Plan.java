package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Command;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A request that takes several steps, in one or more partitions of its group:
 *
 * <pre>
 * Plan.read(route, new FindTopic(id))
 *         .then(topic -> Plan.submit(route, new Send(topic, messages)))
 * </pre>
 *
 * <p>A refusal skips the steps after it, and is the answer. Each step chooses the next one on the
 * caller's loop, and runs once. Steps are not atomic together. They read the newest committed rows,
 * except in a {@link Verb.Ask}, where the client chooses the consistency.
 *
 * @param <S> the state of the feature
 */
@FunctionalInterface
public non-sealed interface Plan<S> extends Verb.Asking<S> {
    /** A success without members. */
    Answer OK = Answer.done();

    /** The steps in a group of {@code partitions}. Partitions are indexed from 0. */
    @Override
    Step<S, Answer> begin(int partitions);

    /** Whether it reads the newest rows in a group of {@code partitions}, whatever the client has chosen. */
    default boolean isStrong(int partitions) {
        return false;
    }

    /** Steps that end with a result of the type {@code T}, or with a refusal. */
    sealed interface Step<S, T> {
        /** Continues with the result, or with the refusal. */
        default <U> Step<S, U> then(Function<T, Step<S, U>> onResult, Function<Answer, Step<S, U>> onRefusal) {
            if (this instanceof Pending<S, T> pending) {
                return new Pending<>(
                        pending.action, answer -> pending.next.apply(answer).then(onResult, onRefusal));
            }
            return this instanceof Done<S, T> done ? onResult.apply(done.result) : onRefusal.apply(answer());
        }

        /** Continues with the result. */
        default <U> Step<S, U> then(Function<T, Step<S, U>> next) {
            return then(next, Plan::refuse);
        }

        /** Continues after a success. */
        default <U> Step<S, U> then(Supplier<Step<S, U>> next) {
            return then(result -> next.get());
        }

        /** Converts the result, see {@link Plan#done}. */
        default <U> Step<S, U> map(Function<T, U> convert) {
            return then(result -> done(convert.apply(result)));
        }

        /** Continues after a refusal only. */
        default Step<S, T> recover(Function<Answer, Step<S, T>> next) {
            return then(Plan::done, next);
        }

        /** Continues with the {@link #answer}, whether it is a success or not. */
        default <U> Step<S, U> transform(Function<Answer, Step<S, U>> next) {
            return then(result -> next.apply(done(result).answer()), next);
        }

        /** The answer of steps that have ended; {@link Plan#OK} for a result that is no answer. */
        default Answer answer() {
            if (this instanceof Refused<S, T> refused) {
                return refused.why;
            }
            return ((Done<S, T>) this).result instanceof Answer answer ? answer : OK;
        }
    }

    /** The steps have succeeded. */
    record Done<S, T>(T result) implements Step<S, T> {}

    /** The steps have ended without success. */
    record Refused<S, T>(Answer why) implements Step<S, T> {}

    /** The steps wait for the answer to an action. */
    record Pending<S, T>(Action<S> action, Function<Answer, Step<S, T>> next) implements Step<S, T> {}

    /** Work for the runner of a plan. */
    sealed interface Action<S> {}

    /** Asks partitions at once. The answer is the first refusal, or else the first success. */
    record Ask<S>(List<Verb.Inquiry<S>> inquiries) implements Action<S> {}

    /** Submits a command. */
    record Submit<S>(Verb.Intent<S> intent) implements Action<S> {}

    /** See {@link Plan#retry}. */
    record Pause<S>(Answer otherwise) implements Action<S> {}

    /** Calls an engine outside, which runs its argument once, on any thread. */
    record Call<S>(Consumer<Runnable> work) implements Action<S> {}

    /** See {@link Plan#reserve}. */
    record Reserve<S>(long bytes) implements Action<S> {}

    /** Ends with a result. An answer that is no success counts as a refusal. */
    static <S, T> Step<S, T> done(T result) {
        return result instanceof Answer why && !(why instanceof Answer.Accepted) ? refuse(why) : new Done<>(result);
    }

    static <S, T> Step<S, T> refuse(Answer why) {
        return new Refused<>(why);
    }

    static <S, T> Step<S, T> refuse(Rejection why) {
        return refuse(Answer.rejected(why));
    }

    static <S> Step<S, Answer> submit(Verb.Intent<S> intent) {
        return start(new Submit<>(intent));
    }

    static <S> Step<S, Answer> submit(Route route, Command<S> command) {
        return submit(new Verb.Intent<>(route, command));
    }

    /** Asks a question whose answer is all. */
    static <S> Step<S, Answer> ask(Route route, Question<S> question) {
        return start(new Ask<>(List.of(new Verb.Inquiry<>(route, question))));
    }

    /** Reads a lookup that has a result unless it refuses. */
    static <S, R> Step<S, R> read(Route route, Lookup<S, R> lookup) {
        return find(route, lookup).map(Optional::orElseThrow);
    }

    /** Reads a lookup that may succeed without a result. */
    static <S, R> Step<S, Optional<R>> find(Route route, Lookup<S, R> lookup) {
        List<R> slot = Arrays.asList((R) null);
        return ask(route, lookup.into(result -> slot.set(0, result))).map(success -> Optional.ofNullable(slot.get(0)));
    }

    /** Reads all partitions at once; the results have their order. */
    static <S, R> Step<S, List<R>> readAll(int partitions, Lookup<S, R> lookup) {
        return readEach(IntStream.range(0, partitions), index -> lookup);
    }

    /** Reads the partitions at some indexes at once; the results have their order. */
    static <S, R> Step<S, List<R>> readEach(IntStream indexes, IntFunction<Lookup<S, R>> lookup) {
        Map<Integer, Lookup<S, R>> lookups = new TreeMap<>();
        indexes.forEach(index -> lookups.put(index, lookup.apply(index)));
        return readEach(lookups).map(results -> List.copyOf(results.values()));
    }

    /**
     * Reads some partitions at once, by their index, for the results of those that have one. When one
     * has answered, the others stop waiting for news.
     */
    static <S, R> Step<S, Map<Integer, R>> readEach(Map<Integer, ? extends Lookup<S, R>> lookups) {
        return readEach(lookups, question -> question);
    }

    /** The same with questions that {@code adapt} has completed, see {@link BoundLookup#under}. */
    static <S, R> Step<S, Map<Integer, R>> readEach(
            Map<Integer, ? extends Lookup<S, R>> lookups, UnaryOperator<BoundLookup<S>> adapt) {
        // Each partition has its own slot, because they answer on different threads.
        Map<Integer, R> slots = new TreeMap<>();
        lookups.keySet().forEach(index -> slots.put(index, null));
        List<Verb.Inquiry<S>> inquiries = new ArrayList<>();
        for (Map.Entry<Integer, R> slot : slots.entrySet()) {
            BoundLookup<S> question = lookups.get(slot.getKey()).into(slot::setValue);
            inquiries.add(new Verb.Inquiry<>(Route.at(slot.getKey()), adapt.apply(question)));
        }
        return inquiries.isEmpty()
                ? done(slots)
                : start(new Ask<>(inquiries)).map(success -> {
                    slots.values().removeIf(result -> result == null);
                    return slots;
                });
    }

    /** Runs the steps of one item after the other, and collects their results. */
    static <S, T, R> Step<S, List<R>> each(Iterable<T> items, Function<T, Step<S, R>> steps) {
        return each(items.iterator(), steps, new ArrayList<>());
    }

    private static <S, T, R> Step<S, List<R>> each(Iterator<T> rest, Function<T, Step<S, R>> steps, List<R> results) {
        return rest.hasNext()
                ? steps.apply(rest.next()).map(results::add).then(() -> each(rest, steps, results))
                : done(results);
    }

    /**
     * Goes on after a pause, which doubles each time.
     *
     * @param otherwise ends the whole plan once the request has waited as long as it may
     */
    static <S, T> Step<S, T> retry(Supplier<Step<S, T>> again, Answer otherwise) {
        return start(new Pause<S>(otherwise)).then(again);
    }

    /**
     * Waits for room in the memory budget, and keeps it until the plan ends. A plan that waits too
     * long is refused as overloaded.
     *
     * @param bytes the estimated memory that the following steps hold
     */
    static <S> Step<S, Answer> reserve(long bytes) {
        return start(new Reserve<>(bytes));
    }

    /** Calls an engine outside, which passes the next steps to its argument, once, on any thread. */
    static <S, T> Step<S, T> call(Consumer<Consumer<Step<S, T>>> engine) {
        List<Step<S, T>> slot = new ArrayList<>();
        Call<S> call = new Call<>(resume -> engine.accept(next -> {
            slot.add(next);
            resume.run();
        }));
        return start(call).then(() -> slot.get(0));
    }

    private static <S> Step<S, Answer> start(Action<S> action) {
        return new Pending<>(action, Plan::done);
    }
}
