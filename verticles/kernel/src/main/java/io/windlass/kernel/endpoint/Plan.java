package io.windlass.kernel.endpoint;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.rule.Command;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A request that takes several steps, in one or more partitions of its group. Each step chooses the
 * next one, on the caller's loop. Steps are not atomic together.
 *
 * @param <S> the state of the feature
 */
@FunctionalInterface
public interface Plan<S> {
    /** The first step, in a group of {@code partitions}. Partitions are indexed from 0. */
    Step<S> begin(int partitions);

    /** One step of a plan. */
    sealed interface Step<S> {}

    /** Ends the plan. */
    record Done<S>(Answer answer) implements Step<S> {}

    /**
     * Asks the newest committed rows of several partitions at once. When one has answered, the
     * others stop waiting for news.
     *
     * @param questions by partition; they run on different threads
     * @param then takes a refusal if there is one, else a success
     */
    record Ask<S>(Map<Integer, BoundLookup<S>> questions, Function<Answer, Step<S>> then) implements Step<S> {}

    /** Submits a command to a partition. */
    record Submit<S>(int partition, Command<S> command, Function<Answer, Step<S>> then) implements Step<S> {}

    /** Asks the newest committed rows of the partitions that {@code asking} names. */
    record Query<S>(Verb.Asking<S> asking, Function<Answer, Step<S>> then) implements Step<S> {}

    /** Submits a command to the partition of its route, under the node's admission control. */
    record Execute<S>(Verb.Intent<S> intent, Function<Answer, Step<S>> then) implements Step<S> {}

    /**
     * Goes on after a pause, which doubles each time.
     *
     * @param otherwise the answer once the request has waited as long as it may
     */
    record Retry<S>(Supplier<Step<S>> again, Answer otherwise) implements Step<S> {}

    /**
     * Calls an engine outside.
     *
     * @param call passes the rest of the plan to its argument, once, on any thread
     */
    record Call<S>(Consumer<Consumer<Supplier<Step<S>>>> call) implements Step<S> {}

    /**
     * Waits for room in the memory budget, and keeps it until the plan ends. A plan that waits too
     * long is refused as overloaded.
     *
     * @param bytes the estimated memory that the following steps hold
     */
    record Reserve<S>(long bytes, Supplier<Step<S>> then) implements Step<S> {}

    /** Runs {@code step} and its successors, then continues with their answer. */
    static <S> Step<S> after(Step<S> step, Function<Answer, Step<S>> then) {
        Function<Step<S>, Step<S>> rest = next -> after(next, then);
        if (step instanceof Ask<S> ask) {
            return new Ask<>(ask.questions, ask.then.andThen(rest));
        }
        if (step instanceof Submit<S> submit) {
            return new Submit<>(submit.partition, submit.command, submit.then.andThen(rest));
        }
        if (step instanceof Query<S> query) {
            return new Query<>(query.asking, query.then.andThen(rest));
        }
        if (step instanceof Execute<S> execute) {
            return new Execute<>(execute.intent, execute.then.andThen(rest));
        }
        if (step instanceof Retry<S> retry) {
            return new Retry<>(() -> rest.apply(retry.again.get()), retry.otherwise);
        }
        if (step instanceof Reserve<S> reserve) {
            return new Reserve<>(reserve.bytes, () -> rest.apply(reserve.then.get()));
        }
        if (step instanceof Call<S> call) {
            return new Call<>(resume -> call.call.accept(next -> resume.accept(() -> rest.apply(next.get()))));
        }
        return then.apply(((Done<S>) step).answer);
    }

    /** Continues with {@code next} after a success; any other answer ends the plan. */
    static <S> Function<Answer, Step<S>> ifAccepted(Supplier<Step<S>> next) {
        return answer -> answer instanceof Answer.Accepted ? next.get() : new Done<>(answer);
    }
}
