/** The cost of fetches in a node and in Kafka, for {@code scripts/bench fetches}. */
package io.windlass.perf.fetches;
