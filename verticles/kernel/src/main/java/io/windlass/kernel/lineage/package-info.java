/** The numbers of partitions across splits, and the part of a log that each of them has written. */
package io.windlass.kernel.lineage;
