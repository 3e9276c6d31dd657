/** The load generators, nodes and probes that the commands of {@code scripts/bench} share. */
package io.windlass.perf.bench.load;
