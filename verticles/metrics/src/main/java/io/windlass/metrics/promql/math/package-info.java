/** Arithmetic on plain numbers: compensated sums, quantiles, and the functions of one number. */
package io.windlass.metrics.promql.math;
