/** The events of a partition's features: their bytes in frames, their lookup in the log, and their replay. */
package io.windlass.kernel.partition.events;
