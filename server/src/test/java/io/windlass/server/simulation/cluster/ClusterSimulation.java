package io.windlass.server.simulation.cluster;

import io.windlass.kernel.simulation.SimulatedDisk;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Client;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Result;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.SharedChanges;
import io.windlass.server.simulation.harness.Trace;
import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.wallet.Answers;
import io.windlass.server.simulation.wallet.Crossings;
import io.windlass.server.simulation.wallet.Habits;
import io.windlass.server.simulation.wallet.Handles;
import io.windlass.server.simulation.wallet.Ledger;
import io.windlass.server.simulation.wallet.Names;
import io.windlass.server.simulation.wallet.Settlement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One run of one seed with several nodes. */
final class ClusterSimulation {
    private static final long PATIENCE_NANOS = 60 * Scheduler.SECOND;

    /** One seed in twenty has logs that end, and a node that falls behind them. */
    private static final int ENDING_EVERY = 20;

    private final long seed;
    private final Scheduler scheduler = new Scheduler();
    private final Trace trace = new Trace(scheduler);
    private final List<Ledger> ledgers = new ArrayList<>();
    private final Crossings crossings = new Crossings();
    private final ClusterDrawn drawn;
    private final Drawn each;
    private final Cluster cluster;
    private final Accidents accidents;
    private final Answers answers;
    private final List<Client> clients = new ArrayList<>();
    private final Map<String, byte[]> snapshot = new TreeMap<>();
    private boolean hasRollback;

    private ClusterSimulation(long seed, int size, Lending lending) {
        this.seed = seed;
        Chance chance = new Chance(seed);
        ClusterDrawn first = ClusterDrawn.of(chance.fork(), size);
        ClusterDrawn sized = first.with(this::sized);
        this.drawn = Drawn.hasDeals(seed) ? sized.across().with(Drawn::fittingGroups) : sized;
        this.each = drawn.nodes().get(0);
        SharedChanges shared = new SharedChanges();
        for (int number = 1; number <= each.partitions(); number++) {
            ledgers.add(new Ledger(number, shared, crossings));
        }
        this.cluster = new Cluster(scheduler, chance.fork(), drawn, new SameFeatures(lending), ledgers, trace);
        this.accidents = new Accidents(scheduler, chance.fork(), drawn, cluster, (size - 1) / 2, trace);
        this.answers = new Answers(ledgers, () -> false);
        Router router = new Router(chance.fork(), cluster, ledgers, drawn.confirmed());
        Names names = new Names(each.partitions(), each.accounts());
        Handles handles = new Handles();
        for (int i = 1; i <= each.clients(); i++) {
            Chance own = chance.fork();
            String name = "c" + i;
            Habits habits = new Habits(own, names, handles, name);
            clients.add(new Client(name, scheduler, own, each, habits, router, answers, trace));
        }
        if (Drawn.hasDeals(seed)) {
            clients.add(Client.dealing(scheduler, chance.fork(), each, names, router, answers, trace));
        }
    }

    static Result run(long seed, int size, Lending lending) {
        return new ClusterSimulation(seed, size, lending).run();
    }

    /** Like {@link #run}; in the end, one disk goes back to a snapshot that was taken amid the faults. */
    static Result withRollback(long seed) {
        ClusterSimulation simulation = new ClusterSimulation(seed, 3, new Lending.Honest());
        simulation.hasRollback = true;
        return simulation.run();
    }

    private Result run() {
        Optional<String> failure = Optional.empty();
        try {
            live();
            if (!drawn.isSafety()) {
                settle();
            }
            if (!drawn.isSafety() && hasRollback) {
                rollBack(accidents.victim());
                settleOrRebuild(accidents.victim());
            }
            answers.end();
            checkTimes();
        } catch (IOException | RuntimeException | Error e) {
            failure = Optional.of(new Result.Circumstances(drawn, accidents.happened(), trace)
                    .report("--seed " + seed + (hasRollback ? " rollbacks" : " --nodes " + size()), e));
        }
        int boots = cluster.nodes().stream().mapToInt(NodeUnderTest::boots).sum();
        long events = ledgers.stream().mapToLong(Ledger::size).sum();
        return new Result(seed, trace.hash(), scheduler.now(), events, boots, failure);
    }

    private void live() {
        accidents.begin(each);
        if (hasDecay()) {
            accidents.decay(each);
        }
        if (hasEndingLogs()) {
            accidents.leaveBehind(each);
        }
        if (hasRollback) {
            SimulatedDisk disk = accidents.victim().disk();
            scheduler.after(
                    new Chance(seed).nanos(each.faultNanos()),
                    () -> disk.paths()
                            .forEach(path ->
                                    snapshot.put(path, disk.content(path).before())));
        }
        cluster.nodes().forEach(NodeUnderTest::boot);
        clients.forEach(Client::think);
        while (scheduler.now() < each.faultNanos()) {
            scheduler.step();
        }
    }

    private void checkTimes() {
        long trusted = cluster.nodes().stream()
                .mapToLong(node -> node.clock().trustedNanos())
                .max()
                .orElseThrow();
        Violation.unless(
                ledgers.stream().allMatch(ledger -> ledger.lastTime() <= trusted),
                "a log has a time that only a minority of the clocks had");
    }

    /** The faults have ended, so every client must get its answers. */
    private void settle() {
        accidents.end(!hasRollback);
        // Clients that fill logs have many more calls to make.
        long until = scheduler.now() + PATIENCE_NANOS * (hasEndingLogs() ? 4 : 1);
        while (!clients.stream().allMatch(Client::isDone) || !crossings.areOver() || !cluster.isAlike()) {
            scheduler.step();
            if (scheduler.now() > until) {
                boolean waits = !clients.stream().allMatch(Client::isDone);
                String what = waits
                        ? "a client still waits"
                        : crossings.areOver() ? "the replicas are not alike" : "I18: stays open: " + crossings;
                throw new Violation("liveness: " + what + ": " + cluster.state());
            }
        }
        cluster.nodes().stream().filter(NodeUnderTest::isReady).forEach(node -> Settlement.check(node, ledgers));
        awaitRepairs(until);
    }

    /** The node is down until the others have all that it has acknowledged, so nothing may be lost. */
    private void rollBack(NodeUnderTest node) throws IOException {
        node.end(true);
        long back = scheduler.now() + 10 * Scheduler.SECOND;
        while (scheduler.now() < back) {
            scheduler.step();
        }
        accidents.note("the disk of " + node.name() + " goes back in time");
        node.end(true);
        node.wipe();
        node.disk().restart();
        for (Map.Entry<String, byte[]> file : snapshot.entrySet()) {
            node.disk().replace(file.getKey(), file.getValue());
        }
        node.disk().kill();
    }

    /** A replica stops if its leader remembers what it has lost. A real node then rebuilds it from the others. */
    private void settleOrRebuild(NodeUnderTest node) {
        try {
            settle();
        } catch (Violation stop) {
            if (!stop.getMessage().contains("acknowledged entries are missing")) {
                throw stop;
            }
            node.end(true);
            node.wipe();
            settle();
        }
    }

    private boolean hasEndingLogs() {
        return seed % ENDING_EVERY == 1;
    }

    /** Another one in twenty archives its segments, and has bytes flipped in them. */
    private boolean hasDecay() {
        return seed % ENDING_EVERY == 11;
    }

    private Drawn sized(Drawn usual) {
        if (hasDecay()) {
            return usual.archiving();
        }
        return hasEndingLogs() ? usual.endingSoon() : usual;
    }

    private void awaitRepairs(long until) {
        while (cluster.nodes().stream()
                .anyMatch(node -> node.isUp() && !node.disk().damaged().isEmpty())) {
            scheduler.step();
            Violation.unless(scheduler.now() <= until, "liveness: damage is not repaired");
        }
    }

    private int size() {
        return cluster.nodes().size();
    }
}
