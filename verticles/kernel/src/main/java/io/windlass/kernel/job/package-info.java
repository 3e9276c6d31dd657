/** Runs the long jobs of features, see {@link io.windlass.kernel.query.LogJob}. */
package io.windlass.kernel.job;
