package io.windlass.edge.node.routing;

import io.windlass.edge.listener.InternalErrors;
import io.windlass.edge.node.hosting.Mailbox;
import io.windlass.edge.node.hosting.PartitionVerticle;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.PlannedCommands;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.idempotency.KeyNote;
import io.windlass.kernel.packed.KeyClaim;
import io.windlass.kernel.packed.PackedCommands;
import io.windlass.kernel.partition.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Executes packed commands with one request and one completion message per partition. */
final class PackedCall<S> {
    private final Feature<S> feature;
    private final PackedCommands<S> packed;
    private final List<PartitionVerticle> partitions;
    private final Forwarding forwarding;
    private final Submissions submissions;
    private final long begunNanos = System.nanoTime();
    private int round;
    private boolean hasLater;
    private boolean isStopped;

    PackedCall(Feature<S> feature, PackedCommands<S> packed, Submissions submissions) {
        this.feature = feature;
        this.packed = packed;
        this.partitions = submissions.groups().of(feature);
        this.forwarding = submissions.forwarding();
        this.submissions = submissions;
    }

    /** Sends the commands; {@code onDone} runs on {@code home}, the caller's mailbox. */
    void start(SharedTable.Source edge, Mailbox<Runnable> home, Runnable onDone) {
        if (partitions.size() > 1 && packed.areSingle()) {
            // They have waited for a split, and were checked with the tables before it.
            home.put(() -> refuse(packed, Reply.of(Unavailable.SPLITTING), onDone));
            return;
        }
        if (partitions.size() > 1 && packed.hasClaims()) {
            home.put(() -> refuse(packed, Reply.of(KeyClaim.ALONE), onDone));
            return;
        }
        after(guard(), home, onDone, () -> after(before(edge), home, onDone, () -> route(home, onDone)));
    }

    /** Runs {@code next} once {@code before} has succeeded. */
    private void after(Optional<Plan<S>> before, Mailbox<Runnable> home, Runnable onDone, Runnable next) {
        if (before.isEmpty()) {
            next.run();
            return;
        }
        Consumer<Reply> then = reply -> {
            if (reply.isAccepted()) {
                next.run();
            } else {
                refuse(packed, reply, onDone);
            }
        };
        home.put(() -> submissions.run(feature, before.get(), then));
    }

    /** The index of the partition that decides single requests, and the number of the other one that they await. */
    private record Way(int partition, int awaited) {
        static final Way NONE = new Way(PackedCommands.NOBODY, 0);
    }

    private boolean hasKeyElsewhere(int index, int partition) {
        return packed.hasClaims()
                && packed.claims().orElseThrow().of(index).orElse(null) instanceof KeyNote note
                && note.route().partition(partitions.size()).orElseThrow() != partition;
    }

    /** Admits and sends single requests. Only those that need the same partitions share a delivery. */
    void startEach(IntConsumer onDone) {
        Map<Way, IntStream.Builder> ways = new LinkedHashMap<>();
        for (int i = 0; i < packed.count(); i++) {
            int partition = decides(packed, i, partitions);
            Way way = hasKeyElsewhere(i, partition) ? Way.NONE : new Way(partition, packed.awaited(i));
            ways.computeIfAbsent(way, any -> IntStream.builder()).add(i);
        }
        Admission admission = submissions.groups().home(feature).admission();
        if (!admission.enter(packed.count())) {
            refuse(
                    packed,
                    NodeReplies.full(),
                    () -> IntStream.range(0, packed.count()).forEach(onDone));
            return;
        }
        ways.forEach((way, members) -> {
            int[] indexes = members.build().toArray();
            Runnable onEnded = () -> {
                admission.leave(indexes.length);
                IntStream.of(indexes).forEach(onDone);
            };
            if (way.equals(Way.NONE)) {
                IntStream.of(indexes).forEach(index -> packed.answered(index, KeyClaim.ALONE, false));
                onEnded.run();
            } else {
                send(way.partition(), indexes, forwarding.callers().home(), onEnded);
            }
        });
    }

    private void route(Mailbox<Runnable> home, Runnable onDone) {
        IndexesByPartition shares;
        try {
            shares = split();
        } catch (RuntimeException | Error exception) {
            InternalErrors.ROUTING.add(exception);
            home.put(() -> refuse(packed, NodeReplies.failed(), onDone));
            return;
        }
        IndexesByPartition.Sender sender = (partition, indexes, onEnded) -> send(partition, indexes, home, onEnded);
        new ReadBefore<>(feature, packed, partitions, forwarding, home)
                .start(() -> shares.send(home, sender, hasLater ? () -> nextRound(home, onDone) : onDone));
    }

    /**
     * Later rounds depend on the outcomes of this one. A round may wait for three quarters of the call's time, and then
     * leaves commands pending, so rounds begin only in the first quarter.
     */
    private void nextRound(Mailbox<Runnable> home, Runnable onDone) {
        isStopped = System.nanoTime() - begunNanos
                        > partitions.get(0).settings().limits().waitNanos() / 4
                || IntStream.range(0, packed.count())
                        .anyMatch(i -> packed.round(i) == round
                                && packed.unavailable(i).isPresent());
        round++;
        route(home, onDone);
    }

    private void send(int partition, int[] indexes, Mailbox<Runnable> home, Runnable onEnded) {
        OpenPacked<S> commands = new OpenPacked<>(feature, forwarding, packed, indexes);
        new CommandDelivery(partitions.get(partition), forwarding.peers(), commands, home, onEnded).start();
    }

    /** Gives all commands one answer, and ends the call. */
    static void refuse(PackedCommands<?> packed, Reply reply, Runnable onDone) {
        for (int i = 0; i < packed.count(); i++) {
            packed.answered(i, reply.answer(), false);
        }
        onDone.run();
    }

    /**
     * Returns the index of the partition that decides a command; prepares a cross-partition one.
     */
    static int decides(PackedCommands<?> packed, int index, List<PartitionVerticle> partitions) {
        int count = partitions.size();
        int partition = packed.partition(index, count);
        return partition == PackedCommands.SEVERAL
                ? packed.across(index, count, partitions.get(0).settings().number())
                : partition;
    }

    /** The indexes of each partition's commands; those that touch several are refused. */
    private IndexesByPartition split() {
        IndexesByPartition shares = new IndexesByPartition(partitions.size(), packed.count());
        hasLater = false;
        for (int i = 0; i < packed.count(); i++) {
            if (isStopped && packed.round(i) >= round) {
                packed.answered(i, Unavailable.IN_FLIGHT, false);
                continue;
            }
            if (packed.round(i) != round) {
                hasLater |= packed.round(i) > round;
                continue;
            }
            int partition = decides(packed, i, partitions);
            if (partition == PackedCommands.SEVERAL) {
                packed.answered(i, NodeReplies.across().answer(), false);
            } else if (partition != PackedCommands.NOBODY) {
                shares.add(partition, i);
            }
        }
        return shares;
    }

    @SuppressWarnings("unchecked") // The commands of a feature plan for its own state.
    private Optional<Plan<S>> before(SharedTable.Source edge) {
        if (partitions.size() > 1 && packed instanceof PlannedCommands<?> planned) {
            planned.adapt(edge);
            return ((PlannedCommands<S>) planned)
                    .before(partitions.size(), partitions.get(0).settings().number());
        }
        return Optional.empty();
    }

    @SuppressWarnings("unchecked")
    private Optional<Plan<S>> guard() {
        return packed instanceof PlannedCommands<?> planned ? ((PlannedCommands<S>) planned).guard() : Optional.empty();
    }
}
