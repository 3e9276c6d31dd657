/**
 * {@code windlass backup}: copies the data directory of a running node, and verifies such copies.
 *
 * <pre>
 *   DIR/groups                 as in the data directory, at one point in time;
 *   DIR/partitions/1/...       io.windlass.kernel.backup explains how
 *   DIR/backup.manifest        written last: the moment, positions, size and sums of each file
 * </pre>
 */
package io.windlass.server.backup;
