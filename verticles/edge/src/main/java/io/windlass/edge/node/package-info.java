/**
 * Runs the partitions of a node and connects them: {@code hosting} gives each its threads, {@code
 * routing} brings requests to its leader, {@code signals} carries live messages, and {@code
 * outbound} makes the calls that it requests.
 */
package io.windlass.edge.node;
