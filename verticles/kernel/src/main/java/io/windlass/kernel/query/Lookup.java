package io.windlass.kernel.query;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.MappingLease;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A read of one partition that any node with a replica can do for another node. It is a record of
 * plain data, and so is its result. A request that reads several partitions needs lookups, because
 * no node may have them all.
 *
 * <p>Plain data are numbers, texts, dates, bytes, enums, answers, documents, and records, lists,
 * sets, maps and optionals of these. Records and enum constants travel by their numbers in
 * {@code relayed-types.tsv}.
 *
 * @param <S> the state of the feature
 * @param <R> the result; {@link Void} if the answer is all
 */
public interface Lookup<S, R> {
    /** See {@link Question#need}. */
    default void need(S committed) {}

    /**
     * Reads committed rows, on the partition's loop.
     *
     * @param found takes the result before the answer is given; the last call counts
     */
    Finding<S> ask(S committed, Moment now, Consumer<R> found);

    /** The same on the node that asks, where the result may have slices of mapped files under {@code lease}. */
    default Finding<S> ask(S committed, Moment now, Consumer<R> found, MappingLease lease) {
        return ask(committed, now, found);
    }

    /** Whether it may wait for news, see {@link Finding.Awaited}. */
    default boolean mayWait() {
        return false;
    }

    /** The question that passes the result to {@code receiver}, on any thread. */
    default BoundLookup<S> into(Consumer<R> receiver) {
        return new BoundLookup<>(this, receiver, Optional.empty());
    }

    /** The question of a lookup whose answer is all. */
    default BoundLookup<S> asQuestion() {
        return into(result -> {});
    }

    /** A success without members. */
    static <S> Finding<S> done() {
        return new Finding.Found<>(Answer.done());
    }

    /** Passes on a result, and ends with success. */
    static <S, R> Finding<S> done(Consumer<R> found, R result) {
        found.accept(result);
        return done();
    }

    /** Reads no row. Its reply has the position of the replica. */
    record NoRows<S>() implements Lookup<S, Void> {
        @Override
        public Finding<S> ask(S committed, Moment now, Consumer<Void> found) {
            return done();
        }
    }
}
