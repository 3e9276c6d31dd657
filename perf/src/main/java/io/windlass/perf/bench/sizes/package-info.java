/** The data with which {@code scripts/bench sizes} fills a node. */
package io.windlass.perf.bench.sizes;
