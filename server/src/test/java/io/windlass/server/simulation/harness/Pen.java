package io.windlass.server.simulation.harness;

/** Writes into a trace. */
@FunctionalInterface
public interface Pen {
    /** Records an event at the current time. */
    void add(String what);
}
