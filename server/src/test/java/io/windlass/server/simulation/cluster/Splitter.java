package io.windlass.server.simulation.cluster;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.format.Formats;
import io.windlass.kernel.format.RaiseFormat;
import io.windlass.kernel.format.SplitState;
import io.windlass.kernel.format.SplitState.MarkSplit;
import io.windlass.kernel.format.SplitState.Report;
import io.windlass.kernel.format.SplitState.Stage;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.log.JournalReplay;
import io.windlass.kernel.log.LogEnd;
import io.windlass.kernel.log.LogSettings;
import io.windlass.kernel.partition.Reply;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.kernel.snapshot.Snapshots;
import io.windlass.server.config.GroupKind;
import io.windlass.server.config.PartitionGroup;
import io.windlass.server.partitions.SplitDriver;
import io.windlass.server.partitions.SplitNode;
import io.windlass.server.partitions.SplitNotice;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Life;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.Up;
import io.windlass.server.simulation.wallet.Ledger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * Asks for splits, and gives the real {@link SplitDriver} of each process its node. No edge holds requests, so clients
 * meet paused partitions. A node forks between two processes, by a copy of its files that no crash interrupts.
 */
final class Splitter {
    private static final int INHERITING_PERCENT = 75;
    private static final int CUT_OFF_PERCENT = 15;
    private static final long LOOK_NANOS = 50 * Scheduler.MILLI;
    private static final long CALL_NANOS = 4 * Scheduler.SECOND;

    private final Scheduler scheduler;
    private final Chance chance;
    private final Cluster cluster;
    private final Accidents accidents;

    /** The partitions of the newest generation. */
    private final List<Ledger> ledgers;

    private final Set<Up> forking = new HashSet<>();

    /** For each split, how many calls of the clients are left when it is asked for. */
    private final List<Integer> moments = new ArrayList<>();

    private final int strikePercent;
    private boolean isAsking;
    private boolean isRaised;

    /** Until then, no command of a driver reaches the highest partition. */
    private long cutOffUntilNanos;

    Splitter(Scheduler scheduler, Chance chance, Cluster cluster, Accidents accidents, List<Ledger> ledgers) {
        this.scheduler = scheduler;
        this.chance = chance;
        this.cluster = cluster;
        this.accidents = accidents;
        this.ledgers = ledgers;
        this.strikePercent = chance.pick(List.of(0, 3, 10, 20));
        for (NodeUnderTest node : cluster.nodes()) {
            node.onBoot(process -> {
                PartitionGroup group =
                        new PartitionGroup(GroupKind.MONEY, node.ledgers().size(), process.generation());
                new SplitDriver(new Driving(node)).watch(group, process.life(0).wakeups());
            });
        }
    }

    /** Spreads {@code splits} over the {@code calls} of the clients. */
    void begin(int splits, int calls, IntSupplier left) {
        for (int most = calls * 3 / 4; moments.size() < splits; most = moments.get(moments.size() - 1)) {
            moments.add(chance.between(most / 3, most));
        }
        look(left);
    }

    boolean isDone() {
        return generation(ledgers) == moments.size();
    }

    private static int generation(List<Ledger> partitions) {
        return Lineage.generation(partitions.get(0).partition());
    }

    private void look(IntSupplier left) {
        scheduler.after(chance.nanos(2 * LOOK_NANOS), () -> look(left));
        NodeUnderTest node = chance.pick(cluster.nodes());
        NodeUnderTest other = chance.pick(cluster.nodes());
        if (node != other
                && other.isUp()
                && !cluster.network().way(other.name(), node.name()).isCut()) {
            fork(node, other.ledgers());
        }
        if (ledgers.size() == 1 && !isRaised) {
            // The banks of a lone partition decline their stripes, which needs format 5.
            submit(ledgers.get(0), new RaiseFormat(FormatFeature.NEWEST))
                    .onSuccess(reply -> isRaised |= reply.isAccepted());
        }
        if (!isDone() && !isAsking && left.getAsInt() <= moments.get(generation(ledgers))) {
            isAsking = true;
            request(List.copyOf(ledgers)).onComplete(any -> {
                cutOffUntilNanos = chance.percent(CUT_OFF_PERCENT) ? scheduler.now() + 10 * LOOK_NANOS : 0;
                scheduler.after(10 * LOOK_NANOS, () -> isAsking = false);
            });
        }
    }

    private Future<?> request(List<Ledger> group) {
        return Future.all(group.stream()
                        .map(one -> submit(one, new RaiseFormat(FormatFeature.NEWEST)))
                        .toList())
                .compose(all -> all.<Reply>list().stream().allMatch(Reply::isAccepted)
                        ? submit(group.get(0), SplitState.READ_STAGE)
                        : Future.failedFuture("not raised"))
                .compose(reply -> reply.isAccepted()
                                && Report.of(reply.answer()).stage() == Stage.OPEN
                        ? submit(
                                group.get(0),
                                new MarkSplit(
                                        Report.of(reply.answer()).attempt() + 1, Stage.REQUESTED, 2 * group.size()))
                        : Future.succeededFuture());
    }

    /** Some commands arrive late, also after their sender has given up. */
    private Future<Reply> submit(Ledger partition, Command<Formats> command) {
        Promise<Reply> reply = Promise.promise();
        Runnable failure = () -> reply.tryComplete(Reply.of(Unavailable.SPLITTING));
        scheduler.after(CALL_NANOS, failure);
        scheduler.after(
                latency(),
                () -> cluster.decider(partition)
                        .filter(any -> isReachable(partition))
                        .ifPresentOrElse(
                                life -> life.post(leader -> leader.submit(
                                        FormatFeature.ONLY,
                                        command,
                                        answer -> scheduler.after(latency(), () -> reply.tryComplete(answer)))),
                                failure));
        return reply.future();
    }

    private boolean isReachable(Ledger partition) {
        return scheduler.now() >= cutOffUntilNanos || ledgers.indexOf(partition) < Math.max(1, ledgers.size() - 1);
    }

    private long latency() {
        return chance.nanos(
                chance.between(1, 300) == 1 ? 2 * CALL_NANOS : chance.percent(10) ? LOOK_NANOS : Scheduler.MILLI);
    }

    private void take(NodeUnderTest node, SplitNotice notice) {
        if (!node.isUp() || generation(node.ledgers()) != notice.generation()) {
            return;
        }
        if (notice.step() == SplitNotice.Step.FORKING) {
            if (generation(ledgers) == notice.generation()) {
                ledgers.forEach(parent -> parent.split(ledgers.size()));
                List<Ledger> children = children(ledgers);
                ledgers.clear();
                ledgers.addAll(children);
            }
            fork(node, children(node.ledgers()));
        }
    }

    private static List<Ledger> children(List<Ledger> parents) {
        return parents.stream().flatMap(parent -> parent.children().stream()).toList();
    }

    private static List<Life> lives(NodeUnderTest node) {
        return IntStream.range(0, node.ledgers().size())
                .mapToObj(node.up().orElseThrow()::life)
                .toList();
    }

    private void fork(NodeUnderTest node, List<Ledger> children) {
        if (!node.isUp()
                || generation(children) <= generation(node.ledgers())
                || !forking.add(node.up().orElseThrow())) {
            return;
        }
        Up process = node.up().orElseThrow();
        accidents.note(node.name() + " forks into generation " + generation(children));
        Future.all(lives(node).stream()
                        .map(life -> Future.future(stopped -> life.stop(stopped::complete)))
                        .toList())
                .onSuccess(all -> scheduler.after(chance.nanos(LOOK_NANOS), () -> {
                    if (process.isRunning()) {
                        Map<Integer, Snapshots.Subject> rows = new HashMap<>();
                        for (Life parent : lives(node)) {
                            int number = parent.partition().committed().partition();
                            parent.partition()
                                    .upkeep()
                                    .lastRows()
                                    .filter(any -> chance.percent(INHERITING_PERCENT))
                                    .ifPresent(last -> Lineage.descendants(number, generation(children))
                                            .forEach(child -> rows.put(child, last)));
                        }
                        node.end(false);
                        share(node, children, rows);
                        node.host(children);
                        node.inherit(rows);
                        cluster.boot(node);
                        accidents.mayStrike(node, 2 * strikePercent);
                    }
                }));
    }

    private static void share(NodeUnderTest node, List<Ledger> children, Map<Integer, Snapshots.Subject> rows) {
        SimulatedDisk disk = node.disk();
        List<Ledger> parents = node.ledgers();
        disk.restart();
        try {
            JournalReplay.run(disk);
            for (Ledger child : children) {
                LogSettings log = node.log(Lineage.in(generation(parents), child.partition()));
                if (rows.containsKey(child.partition())) {
                    LogEnd.roll(disk, log, rows.get(child.partition()).place());
                }
                String from = log.directory() + "/";
                for (String path : disk.paths()) {
                    if (path.contains(from)) {
                        disk.replace(
                                path.replace(from, "partitions/" + child.partition() + "/"),
                                disk.content(path).bytes());
                    }
                }
            }
            for (Ledger parent : parents) {
                disk.deleteTree("partitions/" + parent.partition());
                disk.deleteTree("archive/partitions/" + parent.partition());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        disk.kill();
    }

    /** The node of one process's driver, whose tasks end with that process. */
    private final class Driving implements SplitNode {
        private final NodeUnderTest node;
        private final List<Ledger> group;
        private final Life lowest;

        Driving(NodeUnderTest node) {
            this.node = node;
            this.group = node.ledgers();
            this.lowest = node.up().orElseThrow().life(0);
        }

        @Override
        public void execute(Runnable task) {
            lowest.post(partition -> task.run());
        }

        @Override
        public Future<Reply> submit(int partition, Command<Formats> command) {
            if (command instanceof MarkSplit mark && mark.attempt() > 0) {
                accidents.note(node.name() + " sends " + mark + " to " + partition);
                accidents.mayStrike(chance.percent(60) ? node : chance.pick(cluster.nodes()), strikePercent);
            }
            return Future.future(home -> Splitter.this
                    .submit(group.get(Lineage.index(partition)), command)
                    .onSuccess(reply -> execute(() -> home.complete(reply))));
        }

        @Override
        public Future<?> tell(SplitNotice notice) {
            for (NodeUnderTest other : cluster.nodes()) {
                if (other == node || chance.percent(80)) {
                    scheduler.after(latency(), () -> take(other, notice));
                }
            }
            accidents.mayStrike(node, strikePercent);
            return timer(chance.between(1, 30));
        }

        @Override
        public Future<?> timer(long millis) {
            return Future.future(due -> scheduler.after(millis * Scheduler.MILLI, () -> execute(due::complete)));
        }
    }
}
