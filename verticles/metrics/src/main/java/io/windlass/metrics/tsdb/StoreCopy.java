package io.windlass.metrics.tsdb;

/**
 * Some samples of a store on their way to another node.
 *
 * @param message as {@link WriteRequest} draws it
 * @param last the number of the last series in it
 * @param isLast whether no series follows
 */
public record StoreCopy(byte[] message, int last, boolean isLast) {}
