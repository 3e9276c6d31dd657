package io.windlass.kernel.ports.memory;

/** The memory of one holder on this node. */
public record Holding(String system, Holder holder, long bytes) {}
