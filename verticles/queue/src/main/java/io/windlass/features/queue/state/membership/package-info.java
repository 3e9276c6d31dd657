/** The members of a consumer group, and the assignment of partitions to them. */
package io.windlass.features.queue.state.membership;
