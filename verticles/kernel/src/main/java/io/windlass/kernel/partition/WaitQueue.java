package io.windlass.kernel.partition;

import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.feature.WaitingFeature;
import io.windlass.kernel.packed.IncomingRun;
import io.windlass.kernel.packed.PostponedItems;
import io.windlass.kernel.partition.events.Hosted;
import io.windlass.kernel.partition.node.Limits;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The commands that wait for a passing state, in their order; see {@link WaitingFeature}. */
final class WaitQueue {

    private final Limits limits;
    private final List<WaitingCommand<?>> commands = new ArrayList<>();
    private final List<BooleanSupplier> obstacles = new ArrayList<>();
    private final Set<Object> sources = new HashSet<>();
    private final Set<Object> targets = new HashSet<>();

    /** The subjects of the commands that wait, for each batch. */
    private final Map<PostponedItems, PostponedItems> batches = new HashMap<>();

    private long bytes;

    WaitQueue(Limits limits) {
        this.limits = limits;
    }

    /** Whether packed commands may be decided without {@link #add}. Steps of other partitions never wait. */
    <S> boolean isClear(PackedRun<S> run) {
        Hosted<S> hosted = run.hosted();
        return run.packed() instanceof IncomingRun<S>
                || !(hosted.feature() instanceof WaitingFeature<S> feature)
                || (commands.isEmpty() && !run.hasPostponed() && !feature.isLocked(hosted.decided()));
    }

    /**
     * Takes over a command that must not log its {@code outcome} yet; false if it may. Waiting commands get a quarter
     * of the inbox, so that the messages which they wait for find room.
     */
    <S> boolean add(WaitingCommand<S> one, Outcome<S> outcome) {
        if (outcome instanceof Outcome.Answered<S> answered && answered.answer() instanceof Unavailable) {
            notePostponed(one);
        }
        Hosted<S> hosted = one.hosted();
        if (!(hosted.feature() instanceof WaitingFeature<S> feature)
                || !(outcome instanceof Outcome.Logged<S> || feature.ordersUnlogged())) {
            return false;
        }
        if (!one.postponed().isEmpty()
                && one.postponed()
                        .blocks(feature.sources(one.command(), hosted.decided()), feature.targets(one.command()))) {
            postpone(one);
            return true;
        }
        Optional<BooleanSupplier> obstacle = Optional.empty();
        if (commands.isEmpty() || !isBehind(one, feature)) {
            if (!(outcome instanceof Outcome.Logged<S> logged)) {
                return false;
            }
            Event<S> last = logged.events().get(logged.events().size() - 1);
            obstacle = feature.obstacle(one.command(), last, hosted.decided(), hosted.committed(), targets);
            if (obstacle.isEmpty()) {
                return false;
            }
        }
        if (!one.mayWait() || commands.size() > limits.inboxCommands() / 4 || bytes > limits.inboxBytes() / 4) {
            postpone(one);
            return true;
        }
        List<?> taken = feature.sources(one.command(), hosted.decided());
        List<?> given = feature.targets(one.command());
        sources.addAll(taken);
        targets.addAll(given);
        batches.computeIfAbsent(one.postponed(), batch -> new PostponedItems()).add(taken, given);
        obstacle.ifPresent(obstacles::add);
        commands.add(one);
        bytes += one.bytes();
        return true;
    }

    /** Whether a waiting command has one of its sources, or is of its batch and must not be overtaken. */
    private <S> boolean isBehind(WaitingCommand<S> one, WaitingFeature<S> feature) {
        List<?> taken = feature.sources(one.command(), one.hosted().decided());
        PostponedItems earlier = batches.get(one.postponed());
        return !Collections.disjoint(sources, taken)
                || (earlier != null && earlier.blocks(taken, feature.targets(one.command())));
    }

    private static void postpone(WaitingCommand<?> one) {
        notePostponed(one);
        one.refuse(Unavailable.IN_FLIGHT);
    }

    /** Only a client's command that moves something between subjects holds back the rest of its batch. */
    private static <S> void notePostponed(WaitingCommand<S> one) {
        if (one.mayWait() && !one.isContinuation() && one.hosted().feature() instanceof WaitingFeature<S> feature) {
            List<?> given = feature.targets(one.command());
            if (!given.isEmpty()) {
                one.postponed().add(feature.sources(one.command(), one.hosted().decided()), given);
            }
        }
    }

    long bytes() {
        return bytes;
    }

    /** Whether an obstacle has gone. */
    boolean isDue() {
        return !obstacles.isEmpty() && !obstacles.stream().allMatch(BooleanSupplier::getAsBoolean);
    }

    /** Removes all commands, which are to be decided again. */
    List<WaitingCommand<?>> takeAll() {
        List<WaitingCommand<?>> all = List.copyOf(commands);
        commands.clear();
        obstacles.clear();
        sources.clear();
        targets.clear();
        batches.clear();
        bytes = 0;
        return all;
    }

    /**
     * Like {@link #takeAll}, but refuses the commands that have used a quarter of their time: they may share a call
     * with those of other clients.
     *
     * @param before commands that arrived before this monotonic time have used all of it
     */
    List<WaitingCommand<?>> expire(long before) {
        Map<Boolean, List<WaitingCommand<?>>> late = takeAll().stream()
                .collect(Collectors.partitioningBy(one -> one.since() - before < limits.waitNanos() / 4 * 3));
        late.get(true).forEach(one -> one.refuse(Unavailable.IN_FLIGHT));
        return late.get(false);
    }
}
