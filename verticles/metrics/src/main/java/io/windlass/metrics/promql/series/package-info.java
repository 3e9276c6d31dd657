/** Series with their labels and samples, which are numbers or native histograms. */
package io.windlass.metrics.promql.series;
