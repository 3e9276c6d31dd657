package io.windlass.edge.node.routing;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.partition.Alignment;
import io.windlass.kernel.partition.Freshness;
import io.windlass.kernel.partition.Partition;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Propagates changes of shared tables to the leaders of all partitions in a group. */
final class SharedChanges {
    private SharedChanges() {}

    /**
     * Synchronizes a feature's shared tables and waits until this node's replicas have them. Call
     * on any event loop.
     *
     * @param done called once, on any thread, with whether it succeeded
     */
    static void align(
            Feature<?> feature,
            List<PartitionVerticle> partitions,
            Forwarding forwarding,
            Consumer<Boolean> done) {
        AtomicBoolean isDone = new AtomicBoolean();
        Consumer<Boolean> once =
                areAlike -> {
                    if (isDone.compareAndSet(false, true)) {
                        done.accept(areAlike);
                    }
                };
        List<Replica> replicas =
                partitions.stream()
                        .map(partition -> new Replica(partition, forwarding, once))
                        .toList();
        Alignment.start(
                feature,
                replicas,
                areAlike -> {
                    if (areAlike) {
                        catchUp(replicas, 0, once);
                    } else {
                        once.accept(false);
                    }
                });
    }

    private static void catchUp(List<Replica> replicas, int from, Consumer<Boolean> done) {
        if (from == replicas.size()) {
            done.accept(true);
            return;
        }
        replicas.get(from)
                .read(here -> catchUp(replicas, from + 1, done), () -> done.accept(false));
    }

    /**
     * A partition whose leader may be another node.
     *
     * @param done receives false if a task throws
     */
    private record Replica(
            PartitionVerticle partition, Forwarding forwarding, Consumer<Boolean> done)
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
        public void read(Consumer<Partition> task, Runnable otherwise) {
            boolean isSent =
                    partition.read(
                            Freshness.NEWEST,
                            here -> attempt(() -> here.ifPresentOrElse(task, otherwise)));
            if (!isSent) {
                otherwise.run();
            }
        }

        @Override
        public <S> void submit(
                Feature<S> feature, List<Command<S>> commands, Consumer<Boolean> onDone) {
            forwarding.deliver(
                    feature,
                    partition,
                    commands,
                    replies -> attempt(() -> onDone.accept(areDecided(replies))));
        }

        private static boolean areDecided(List<Reply> replies) {
            return replies.stream().noneMatch(reply -> reply.answer() instanceof Unavailable);
        }
    }
}
