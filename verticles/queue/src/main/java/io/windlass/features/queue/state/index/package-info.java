/** The index from a partition's offsets to events of the log: pages in memory, and trees stored in the log. */
package io.windlass.features.queue.state.index;
