package io.windlass.edge.node.routing;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Propagates changes of shared tables to the leaders of all partitions in a group. */
final class SharedChanges {
    private SharedChanges() {}

    /**
     * Synchronizes a feature's shared tables and waits until this node has them. Call on any event
     * loop.
     *
     * @param done called once, on any thread, with whether it succeeded
     */
    static void align(
            Feature<?> feature,
            List<PartitionVerticle> partitions,
            Forwarding forwarding,
            Questions questions,
            Consumer<Boolean> done) {
        AtomicBoolean isDone = new AtomicBoolean();
        Consumer<Boolean> once = areAlike -> {
            if (isDone.compareAndSet(false, true)) {
                done.accept(areAlike);
            }
        };
        List<Replica> replicas = partitions.stream()
                .map(partition -> new Replica(partition, forwarding, questions, once))
                .toList();
        Alignment.start(feature, replicas, areAlike -> {
            if (areAlike) {
                catchUp(feature, replicas, 0, once);
            } else {
                once.accept(false);
            }
        });
    }

    private static <S> void catchUp(Feature<S> feature, List<Replica> replicas, int from, Consumer<Boolean> done) {
        if (from == replicas.size()) {
            done.accept(true);
            return;
        }
        replicas.get(from)
                .ask(
                        feature,
                        new Lookup.NoRows<S>().asQuestion(),
                        () -> catchUp(feature, replicas, from + 1, done),
                        () -> done.accept(false));
    }

    /**
     * A partition whose leader may be another node.
     *
     * @param done receives false if a task throws
     */
    private record Replica(
            PartitionVerticle partition, Forwarding forwarding, Questions questions, Consumer<Boolean> done)
            implements Alignment.Post {
        private void attempt(Runnable task) {
            try {
                task.run();
            } catch (RuntimeException | Error exception) {
                InternalErrors.ROUTING.add(exception);
                done.accept(false);
            }
        }

        @Override
        public boolean post(Consumer<Partition> task) {
            return partition.send(here -> attempt(() -> task.accept(here)));
        }

        @Override
        public <S, R> void look(Feature<S> feature, RowLookup<S, R> lookup, Consumer<R> then, Runnable otherwise) {
            AtomicReference<R> found = new AtomicReference<>();
            ask(feature, lookup.into(found::set), () -> then.accept(found.get()), otherwise);
        }

        <S> void ask(Feature<S> feature, Question<S> question, Runnable then, Runnable otherwise) {
            questions.ask(
                    feature,
                    partition,
                    question,
                    Freshness.NEWEST,
                    Optional.empty(),
                    reply -> attempt(reply.isAccepted() ? then : otherwise));
        }

        @Override
        public <S> void submit(Feature<S> feature, List<Command<S>> commands, Consumer<Boolean> onDone) {
            forwarding.deliver(
                    feature, partition, commands, replies -> attempt(() -> onDone.accept(areDecided(replies))));
        }

        private static boolean areDecided(List<Reply> replies) {
            return replies.stream().noneMatch(reply -> reply.answer() instanceof Unavailable);
        }
    }
}
