package io.windlass.server.simulation.cluster;

import io.windlass.features.wallet.WalletFeature;
import io.windlass.kernel.feature.Feature;
import io.windlass.kernel.format.FormatFeature;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One run of one seed with one, three or five nodes whose partitions split once or twice under the wallet's clients.
 * Deliveries between partitions are lost, late and doubled, also across a split.
 */
final class SplitSimulation implements Lending {
    private static final long PATIENCE_NANOS = 120 * Scheduler.SECOND;

    /** Longer than a split waits for messages. */
    private static final long LATE_NANOS = 5 * Scheduler.SECOND;

    private static final int ENDING_EVERY = 500;
    private static final int ARCHIVING_EVERY = 50;

    private final long seed;
    private final Chance chance;
    private final Scheduler scheduler = new Scheduler();
    private final Trace trace = new Trace(scheduler);
    private final List<Feature<?>> features = List.of(new WalletFeature(), FormatFeature.ONLY);
    private final List<Ledger> ledgers = new ArrayList<>();
    private final Crossings crossings = new Crossings();
    private final List<Client> clients = new ArrayList<>();
    private final ClusterDrawn drawn;
    private final Drawn each;
    private final Cluster cluster;
    private final Accidents accidents;
    private final Splitter splitter;
    private int troubledPercent;

    private SplitSimulation(long seed) {
        this.seed = seed;
        this.chance = new Chance(seed);
        int size = chance.percent(75) ? 1 : chance.percent(95) ? 3 : 5;
        int partitions = chance.percent(45) ? 1 : chance.percent(95) ? 2 : 3;
        this.drawn = ClusterDrawn.of(chance.fork(), size)
                .with(usual -> sized(usual.brief()).startingWith(partitions));
        this.each = drawn.nodes().get(0);
        this.troubledPercent = chance.between(0, 10);
        SharedChanges shared = new SharedChanges();
        for (int number = 1; number <= partitions; number++) {
            ledgers.add(new Ledger(number, shared, crossings));
        }
        this.cluster = new Cluster(scheduler, chance.fork(), drawn, this, ledgers, trace);
        this.accidents = new Accidents(scheduler, chance.fork(), drawn, cluster, (size - 1) / 2, trace);
        this.splitter = new Splitter(scheduler, chance.fork(), cluster, accidents, ledgers);
    }

    static Result run(long seed) {
        return new SplitSimulation(seed).run();
    }

    private boolean hasEndingLogs() {
        return seed % ENDING_EVERY == 101;
    }

    /** The logs of some seeds end, and some archive their segments. Their frames are too small for groups. */
    private Drawn sized(Drawn usual) {
        return hasEndingLogs() ? usual.endingSoon() : hasDeals() ? usual.fittingGroups() : usual.archiving();
    }

    private boolean hasDeals() {
        return seed % ARCHIVING_EVERY != 1;
    }

    private Result run() {
        Optional<String> failure = Optional.empty();
        try {
            Answers answers = new Answers(ledgers, () -> false);
            begin(answers);
            while (scheduler.now() < each.faultNanos() && !isDone()) {
                scheduler.step();
            }
            settle();
            answers.end();
        } catch (RuntimeException | Error e) {
            failure = Optional.of(new Result.Circumstances(drawn, accidents.happened(), trace)
                    .report("--seed " + seed + " splits", e));
        }
        int boots = cluster.nodes().stream().mapToInt(NodeUnderTest::boots).sum();
        return new Result(
                seed,
                trace.hash(),
                scheduler.now(),
                ledgers.stream().mapToLong(Ledger::size).sum(),
                boots,
                failure);
    }

    private void begin(Answers answers) {
        Router router = new Router(chance.fork(), cluster, ledgers, drawn.confirmed());
        Names names = new Names(each.partitions(), each.accounts()).forSplits();
        Handles handles = new Handles();
        for (int i = 1; i <= each.clients(); i++) {
            Chance own = chance.fork();
            Habits habits = new Habits(own, names, handles, "c" + i);
            clients.add(new Client("c" + i, scheduler, own, each, habits, router, answers, trace));
        }
        if (hasDeals()) {
            clients.add(Client.dealing(scheduler, chance.fork(), each, names, router, answers, trace));
        }
        accidents.begin(each);
        if (hasEndingLogs()) {
            accidents.leaveBehind(each);
        }
        cluster.nodes().forEach(NodeUnderTest::boot);
        clients.forEach(Client::think);
        splitter.begin(
                each.partitions() < 3 && chance.percent(15) ? 2 : 1,
                clients.size() * each.callsPerClient(),
                () -> clients.stream().mapToInt(Client::left).sum());
    }

    private boolean isDone() {
        return splitter.isDone() && clients.stream().allMatch(Client::isDone);
    }

    private void settle() {
        troubledPercent = 0;
        accidents.end(true);
        long until = scheduler.now() + PATIENCE_NANOS * (hasEndingLogs() ? 4 : 1);
        while (!isDone() || !crossings.areOver() || !cluster.isAlike()) {
            scheduler.step();
            if (scheduler.now() > until) {
                String what = !splitter.isDone() ? "no split" : !isDone() ? "a client still waits" : "not at rest";
                throw new Violation("liveness: " + what + ": " + crossings + " " + cluster.state());
            }
        }
        cluster.nodes().stream().filter(NodeUnderTest::isReady).forEach(node -> Settlement.check(node, ledgers));
    }

    @Override
    public List<Feature<?>> features() {
        return features;
    }

    /** Gives a single partition a timer too. */
    @Override
    public boolean hasOrders() {
        return true;
    }

    @Override
    public void carry(Runnable delivery, Runnable unanswered, Runnable failure) {
        if (!chance.percent(troubledPercent)) {
            delivery.run();
            return;
        }
        long late = chance.nanos(chance.percent(10) ? LATE_NANOS : 100 * Scheduler.MILLI);
        scheduler.after(late, chance.percent(50) ? delivery : failure);
        if (chance.percent(70)) {
            scheduler.after(chance.nanos(chance.percent(50) ? LATE_NANOS : late), unanswered);
        }
    }
}
