package io.windlass.server.simulation.cluster;

import io.windlass.server.simulation.harness.Caller;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Client;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Errands;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Result;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.SharedChanges;
import io.windlass.server.simulation.harness.SimulatedClock;
import io.windlass.server.simulation.harness.Stage;
import io.windlass.server.simulation.harness.Trace;
import io.windlass.server.simulation.harness.Violation;
import io.windlass.server.simulation.hotel.HotelSimulation;
import io.windlass.server.simulation.payment.PaymentSimulation;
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
 * One run of one seed with four or five nodes whose partitions are placed and moved. Its clients
 * are those of the wallet, the guests of a hotel, or buyers who pay by card.
 */
final class PlacedSimulation implements Stage {
    private static final long PATIENCE_NANOS = 120 * Scheduler.SECOND;
    private static final int HOTEL_EVERY = 10;
    private static final int PAYMENTS_EVERY = 20;
    private static final int ENDING_EVERY = 20;

    private final long seed;
    private final Chance chance;
    private final Scheduler scheduler = new Scheduler();
    private final Trace trace = new Trace(scheduler);
    private final List<Ledger> ledgers = new ArrayList<>();
    private final Crossings crossings = new Crossings();
    private final SameFeatures lending;
    private final ClusterDrawn drawn;
    private final Drawn each;
    private final Cluster cluster;
    private final Accidents accidents;
    private final Operator operator;
    private final Errands errands;
    private final List<Client> clients = new ArrayList<>();
    private long faultsEnd;

    private PlacedSimulation(long seed) {
        this.seed = seed;
        this.chance = new Chance(seed);
        this.drawn = ClusterDrawn.of(chance.fork(), chance.percent(70) ? 4 : 5).with(this::sized);
        this.each = drawn.nodes().get(0);
        this.lending = lending();
        SharedChanges shared = new SharedChanges();
        for (int number = 1; number <= each.partitions(); number++) {
            ledgers.add(new Ledger(number, shared, crossings));
        }
        this.cluster = new Cluster(scheduler, chance.fork(), drawn, lending, ledgers, trace);
        // With fewer than three replicas, the loss of a disk would be the loss of a majority.
        boolean losesDisks = chance.percent(60);
        this.accidents = new Accidents(scheduler, chance.fork(), drawn, cluster, losesDisks ? 1 : 0, trace);
        this.operator = new Operator(
                scheduler, chance.fork(), cluster, accidents, losesDisks ? List.of(3, 3, 4) : List.of(1, 1, 2, 3));
        this.errands = new Errands(scheduler, chance.fork(), cluster, each.partitions(), trace);
    }

    static Result run(long seed) {
        return new PlacedSimulation(seed).run();
    }

    private boolean hasBuyers() {
        return seed % PAYMENTS_EVERY == 7;
    }

    private SameFeatures lending() {
        Lending honest = new Lending.Honest();
        if (hasBuyers()) {
            return new SameFeatures(honest, PaymentSimulation.features(chance.fork(), chance.percent(50)));
        }
        return seed % HOTEL_EVERY == 0 ? SameFeatures.ofMoney(honest) : new SameFeatures(honest);
    }

    private Drawn sized(Drawn usual) {
        if (hasBuyers()) {
            return usual.withFrames(PaymentSimulation.FRAME_BYTES_MIN);
        }
        return switch ((int) (seed % ENDING_EVERY)) {
            case 1 -> usual.endingSoon();
            case 11 -> usual.archiving();
            default ->
                Drawn.hasDeals(seed) || seed % HOTEL_EVERY == 0 ? usual.across().fittingGroups() : usual;
        };
    }

    private Result run() {
        Optional<String> failure = Optional.empty();
        try {
            if (hasBuyers()) {
                beginFaults();
                new PaymentSimulation(chance.fork(), each, lending.features(), this).live();
            } else if (seed % HOTEL_EVERY == 0) {
                new HotelSimulation(chance.fork(), each, lending.features(), this).live();
            } else {
                runWallet();
            }
        } catch (RuntimeException | Error e) {
            failure = Optional.of(new Result.Circumstances(drawn, accidents.happened(), trace)
                    .report("--seed " + seed + " moves", e));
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

    private void runWallet() {
        Answers answers = new Answers(ledgers, () -> false);
        Router router = new Router(chance.fork(), cluster, ledgers, drawn.confirmed());
        Names names = new Names(each.partitions(), each.accounts());
        Handles handles = new Handles();
        for (int i = 1; i <= each.clients(); i++) {
            Chance own = chance.fork();
            Habits habits = new Habits(own, names, handles, "c" + i);
            clients.add(new Client("c" + i, scheduler, own, each, habits, router, answers, trace));
        }
        if (Drawn.hasDeals(seed)) {
            clients.add(Client.dealing(scheduler, chance.fork(), each, names, router, answers, trace));
        }
        beginFaults();
        boot();
        clients.forEach(Client::think);
        recover();
        cluster.nodes().stream().filter(NodeUnderTest::isReady).forEach(node -> Settlement.check(node, ledgers));
        answers.end();
    }

    @Override
    public Errands errands() {
        return errands;
    }

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public Caller.Site site() {
        return cluster;
    }

    @Override
    public List<SimulatedClock> clocks() {
        return cluster.nodes().stream().map(NodeUnderTest::clock).toList();
    }

    @Override
    public void boot() {
        accidents.watch();
        cluster.nodes().forEach(NodeUnderTest::boot);
    }

    @Override
    public void beginFaults() {
        faultsEnd = scheduler.now() + each.faultNanos();
        accidents.begin(each);
        operator.begin(each.faultNanos());
    }

    @Override
    public void awaitCalls(String late) {
        errands.until(late, scheduler.now() + patienceNanos(), errands::areDone);
    }

    @Override
    public void recover() {
        while (scheduler.now() < faultsEnd) {
            scheduler.step();
        }
        accidents.end(operator.hasBegun());
        operator.end();
        long until = scheduler.now() + patienceNanos();
        for (Optional<String> open = unfinished(); open.isPresent(); open = unfinished()) {
            if (scheduler.now() > until) {
                throw new Violation(
                        "liveness: " + open.get() + ": " + cluster.state() + " " + operator.unfinished(ledgers));
            }
            long next = scheduler.now() + 100 * Scheduler.MILLI;
            while (scheduler.now() < next) {
                scheduler.step();
            }
        }
    }

    /** Clients that fill logs have many more calls to make, and buyers wait for their provider. */
    private long patienceNanos() {
        return PATIENCE_NANOS * (hasBuyers() ? 5 : seed % ENDING_EVERY == 1 ? 3 : 1);
    }

    private Optional<String> unfinished() {
        if (!clients.stream().allMatch(Client::isDone) || !errands.areDone()) {
            return Optional.of("a client still waits");
        }
        return crossings.areOver() ? operator.unfinished(ledgers) : Optional.of("I18: stays open: " + crossings);
    }
}
