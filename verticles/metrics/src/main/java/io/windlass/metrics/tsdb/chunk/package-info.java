/** Packs the samples of one series into bits. */
package io.windlass.metrics.tsdb.chunk;
