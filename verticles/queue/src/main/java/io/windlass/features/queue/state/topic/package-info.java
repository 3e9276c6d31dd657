/** The rows of a topic: its settings, its partitions, and the locations of their batches. */
package io.windlass.features.queue.state.topic;
