package io.windlass.server.simulation.harness;

import java.util.List;

/** The nodes that a scenario of calls runs on, with their accidents. */
public interface Stage {
    /** Makes the calls. */
    Errands errands();

    Scheduler scheduler();

    /** Finds the replicas that decide. */
    Caller.Site site();

    /** The clocks of all nodes. */
    List<SimulatedClock> clocks();

    /** The time of the clock that is furthest ahead. */
    default long epochNanos() {
        return clocks().stream()
                .mapToLong(clock -> clock.ofProcess().epochNanos())
                .max()
                .orElseThrow();
    }

    /** Starts the nodes. */
    void boot();

    /** Lets the accidents begin. */
    void beginFaults();

    /** Waits until all calls have their outcomes. */
    void awaitCalls(String late);

    /** Waits for the end of the accidents and of the calls, and until the nodes are at rest. */
    void recover();
}
