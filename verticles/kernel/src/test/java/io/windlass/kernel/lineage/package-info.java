/** Tests the numbers of partitions across splits. */
package io.windlass.kernel.lineage;
