/**
 * The composition root: {@code Main} starts a {@code Node}, which opens the ports and wires {@code
 * partitions} and {@code systems} together as {@code config} says.
 */
package io.windlass.server;
