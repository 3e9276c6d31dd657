package io.windlass.server.simulation.harness;

/** The nodes that a scenario of calls runs on, with their accidents. */
public interface Stage {
    /** Makes the calls. */
    Errands errands();

    /** Starts the nodes. */
    void boot();

    /** Lets the accidents begin. */
    void beginFaults();

    /** Waits until all calls have their outcomes. */
    void awaitCalls(String late);

    /** Waits for the end of the accidents and of the calls, and until the nodes are at rest. */
    void recover();
}
