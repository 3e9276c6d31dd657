package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.feature.SharingFeature;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.function.Consumer;

/**
 * Brings the shared tables of one feature in the other partitions of a group up to date with those
 * of the lowest one, which decides and numbers their changes.
 *
 * <p>Each partition in turn reports its version, receives the missing changes as numbered commands,
 * and commits them. The commands are idempotent, so concurrent alignments are harmless, and the
 * next alignment completes one that a crash interrupted.
 *
 * @param <S> the feature's state
 */
public final class Alignment<S> {
    private final Feature<S> feature;
    private final List<? extends Post> partitions;
    private final Consumer<Boolean> done;

    /** The mailbox of a partition. */
    @FunctionalInterface
    public interface Post {
        /** Runs {@code task} on the partition's loop; false if the mailbox is full. */
        boolean post(Consumer<Partition> task);

        /**
         * Like {@link #post}, but {@code task} sees everything committed so far on any node. If
         * that is not possible now, {@code otherwise} runs instead, on any thread.
         */
        default void read(Consumer<Partition> task, Runnable otherwise) {
            if (!post(task)) {
                otherwise.run();
            }
        }

        /** Like {@link #read}, and also possible where the node has no replica. */
        default <S, R> void look(Feature<S> feature, RowLookup<S, R> lookup, Consumer<R> then, Runnable otherwise) {
            read(here -> then.accept(lookup.read(here.committed(feature), here.committed())), otherwise);
        }

        /**
         * Submits {@code commands} in order to the partition's leader.
         *
         * @param done called once, on any thread, with true if all commands got an outcome
         */
        default <S> void submit(Feature<S> feature, List<Command<S>> commands, Consumer<Boolean> done) {
            int[] open = {commands.size()};
            boolean[] taken = {true};
            Consumer<Reply> onReply = reply -> {
                open[0]--;
                taken[0] &= !(reply.answer() instanceof Unavailable);
                if (open[0] == 0) {
                    done.accept(taken[0]);
                }
            };
            read(here -> commands.forEach(command -> here.submit(feature, command, onReply)), () -> done.accept(false));
        }
    }

    private Alignment(Feature<S> feature, List<? extends Post> partitions, Consumer<Boolean> done) {
        this.feature = feature;
        this.partitions = partitions;
        this.done = done;
    }

    /**
     * Starts an alignment. May be called on any thread.
     *
     * @param partitions the group's partitions, lowest first
     * @param done called once, on any thread, with true if all partitions have caught up with the
     *     lowest, or false if one could not accept a change
     */
    public static <S> void start(Feature<S> feature, List<? extends Post> partitions, Consumer<Boolean> done) {
        new Alignment<>(feature, partitions, done).alignFrom(1);
    }

    private void alignFrom(int index) {
        if (index >= partitions.size()) {
            done.accept(true);
            return;
        }
        Post target = partitions.get(index);
        look(
                target,
                new Version<>(feature),
                after -> look(
                        partitions.get(0), new Changes<>(feature, after), changes -> bring(changes, target, index)));
    }

    private record Version<S>(Feature<S> feature) implements RowLookup<S, Long> {
        @Override
        public Long read(S committed, Moment now) {
            return SharingFeature.sharedNumberOf(feature, committed);
        }
    }

    private record Changes<S>(Feature<S> feature, long after) implements RowLookup<S, List<Command<S>>> {
        @Override
        public List<Command<S>> read(S committed, Moment now) {
            return feature instanceof SharingFeature<S> own ? own.sharedChanges(committed, after) : List.of();
        }
    }

    private void bring(List<Command<S>> changes, Post target, int index) {
        if (changes.isEmpty()) {
            alignFrom(index + 1);
            return;
        }
        target.submit(feature, changes, taken -> {
            if (taken) {
                alignFrom(index + 1);
            } else {
                done.accept(false);
            }
        });
    }

    private <R> void look(Post partition, RowLookup<S, R> lookup, Consumer<R> then) {
        partition.look(feature, lookup, then, () -> done.accept(false));
    }
}
