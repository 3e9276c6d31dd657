package io.windlass.server.simulation;

import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Client;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Faults;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.Neighbours;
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

/** One run of one seed with one node. */
public final class Simulation {
    private static final long PATIENCE_NANOS = 60 * Scheduler.SECOND;

    private final long seed;
    private final Scheduler scheduler = new Scheduler();
    private final Trace trace = new Trace(scheduler);
    private final SharedChanges shared = new SharedChanges();
    private final Crossings crossings = new Crossings();
    private final List<Ledger> ledgers = new ArrayList<>();
    private final Drawn drawn;
    private final NodeUnderTest node;
    private final Faults faults;
    private final Answers answers;
    private final List<Client> clients = new ArrayList<>();

    Simulation(long seed, Lending lending) {
        this.seed = seed;
        Chance chance = new Chance(seed);
        Drawn first = Drawn.of(chance.fork());
        this.drawn = Drawn.hasDeals(seed) ? first.across().fittingGroups() : first.ending();
        for (int number = 1; number <= drawn.partitions(); number++) {
            ledgers.add(new Ledger(number, shared, crossings));
        }
        this.node = new NodeUnderTest(scheduler, chance.fork(), drawn, Neighbours.NONE, lending, ledgers, trace);
        this.faults = new Faults(scheduler, chance.fork(), drawn, node, trace);
        this.answers = new Answers(ledgers, node.excuses()::isFull);
        Names names = new Names(drawn.partitions(), drawn.accounts());
        Handles handles = new Handles();
        for (int i = 1; i <= drawn.clients(); i++) {
            Chance own = chance.fork();
            String name = "c" + i;
            Habits habits = new Habits(own, names, handles, name);
            clients.add(new Client(name, scheduler, own, drawn, habits, node, answers, trace));
        }
        if (Drawn.hasDeals(seed)) {
            clients.add(Client.dealing(scheduler, chance.fork(), drawn, names, node, answers, trace));
        }
    }

    /** Runs a seed. */
    public static Result run(long seed, Lending lending) {
        return new Simulation(seed, lending).run();
    }

    private Result run() {
        Optional<String> failure = Optional.empty();
        try {
            live();
            endWithThePower();
        } catch (RuntimeException | Error e) {
            failure =
                    Optional.of(new Result.Circumstances(drawn, faults.happened(), trace).report("--seed " + seed, e));
        }
        return new Result(seed, trace.hash(), scheduler.now(), events(), node.boots(), failure);
    }

    private void live() {
        faults.begin();
        node.boot();
        clients.forEach(Client::think);
        while (!faults.areOver() || !clients.stream().allMatch(Client::isDone)) {
            scheduler.step();
            boolean late = scheduler.now() > faults.last() + PATIENCE_NANOS;
            Violation.unless(!late, "liveness: a client still waits");
        }
        faults.end();
        long until = scheduler.now() + PATIENCE_NANOS;
        while (node.owes()) {
            scheduler.step();
            Violation.unless(scheduler.now() < until, "liveness: an answer does not come");
        }
    }

    /** After a final power failure, the log must be complete and must replay to the same rows. */
    private void endWithThePower() {
        node.end(true);
        scheduler.after(Scheduler.SECOND, node::boot);
        long until = scheduler.now() + PATIENCE_NANOS;
        while (!node.isReady() || !crossings.areOver()) {
            scheduler.step();
            Violation.unless(
                    scheduler.now() < until, "liveness: the node does not come back, or I18: stays open: " + crossings);
        }
        Settlement.check(node, ledgers);
        answers.end();
        for (Ledger ledger : ledgers) {
            Violation.unless(
                    ledger.sharedNumber() == shared.number(),
                    "shared: partition " + ledger.partition() + " stays behind");
        }
    }

    private long events() {
        return ledgers.stream().mapToLong(Ledger::size).sum();
    }
}
