/** Turns the outputs of {@code perf/parts} into {@code perf/results/current.md} and its chart. */
package io.windlass.perf.report;
