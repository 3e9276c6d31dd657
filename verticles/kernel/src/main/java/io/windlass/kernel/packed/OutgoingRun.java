package io.windlass.kernel.packed;

/**
 * The steps that a committed frame has for another partition.
 *
 * @param receiver the number of that partition
 */
public record OutgoingRun(int receiver, Run run) {}
