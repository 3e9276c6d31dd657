package io.windlass.server.simulation.harness;

/** A client's request: one call, or a batch of packed transfers. */
public sealed interface Wish permits Call, Batch {}
