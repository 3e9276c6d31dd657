/** The housekeeping of a partition: snapshots, archive files, retention, scrubbing, and limits of disk and memory. */
package io.windlass.kernel.partition.upkeep;
