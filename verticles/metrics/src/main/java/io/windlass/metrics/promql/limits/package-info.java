/** The memory, the processors and the time of queries, and their failures. */
package io.windlass.metrics.promql.limits;
