package io.windlass.server.simulation.payment;

import io.windlass.kernel.feature.Feature;
import io.windlass.server.simulation.harness.Caller;
import io.windlass.server.simulation.harness.Chance;
import io.windlass.server.simulation.harness.Drawn;
import io.windlass.server.simulation.harness.Errands;
import io.windlass.server.simulation.harness.Faults;
import io.windlass.server.simulation.harness.Lending;
import io.windlass.server.simulation.harness.Neighbours;
import io.windlass.server.simulation.harness.NodeUnderTest;
import io.windlass.server.simulation.harness.Result;
import io.windlass.server.simulation.harness.Scheduler;
import io.windlass.server.simulation.harness.SharedChanges;
import io.windlass.server.simulation.harness.SimulatedClock;
import io.windlass.server.simulation.harness.Stage;
import io.windlass.server.simulation.harness.Trace;
import io.windlass.server.simulation.wallet.Crossings;
import io.windlass.server.simulation.wallet.Ledger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A node with the wallet and the systems that send it orders, under the accidents of one seed. */
public final class BookingNode implements Stage {
    private static final long PATIENCE_NANOS = 600 * Scheduler.SECOND;

    final Scheduler scheduler = new Scheduler();
    public final NodeUnderTest node;
    public final Faults faults;
    public final Errands errands;
    private final Trace trace = new Trace(scheduler);
    private final Drawn drawn;

    private record Lent(List<Feature<?>> features) implements Lending {
        @Override
        public boolean hasOrders() {
            return true;
        }
    }

    public BookingNode(Chance chance, Drawn drawn, List<Feature<?>> features) {
        this.drawn = drawn;
        SharedChanges shared = new SharedChanges();
        Crossings crossings = new Crossings();
        List<Ledger> ledgers = new ArrayList<>();
        for (int number = 1; number <= drawn.partitions(); number++) {
            ledgers.add(new Ledger(number, shared, crossings));
        }
        this.node =
                new NodeUnderTest(scheduler, chance.fork(), drawn, Neighbours.NONE, new Lent(features), ledgers, trace);
        this.faults = new Faults(scheduler, chance.fork(), drawn, node, trace);
        this.errands = new Errands(scheduler, chance.fork(), node, drawn.partitions(), trace);
    }

    /** Runs a scenario, and returns the report of its failure if it has one. */
    public Optional<String> run(long seed, Runnable scenario) {
        try {
            scenario.run();
            return Optional.empty();
        } catch (RuntimeException | Error e) {
            return Optional.of(new Result.Circumstances(drawn, faults.happened(), trace)
                    .report(
                            "--seed " + seed,
                            "mvn -Pfast test -Dsurefire.failIfNoSpecifiedTests=false -Dtest=BookingMutantsTest -Dseed="
                                    + seed,
                            e));
        }
    }

    /** Waits for all open calls; {@code late} is the failure if they take too long. */
    @Override
    public void awaitCalls(String late) {
        errands.until(late, deadline(), errands::areDone);
    }

    /** Waits for the end of the accidents and calls, then restarts the node. */
    @Override
    public void recover() {
        errands.until("a client still waits", deadline(), () -> faults.areOver() && errands.areDone());
        faults.end();
        node.end(true);
        scheduler.after(Scheduler.SECOND, node::boot);
        errands.until("the node does not come back", deadline(), node::isReady);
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
        return node;
    }

    @Override
    public List<SimulatedClock> clocks() {
        return List.of(node.clock());
    }

    @Override
    public void boot() {
        node.boot();
    }

    @Override
    public void beginFaults() {
        faults.begin();
    }

    private long deadline() {
        return Math.max(scheduler.now(), faults.last()) + PATIENCE_NANOS;
    }
}
