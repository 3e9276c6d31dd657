/**
 * {@code windlass backup} and {@code windlass restore}, and the backups that a node schedules.
 *
 * <pre>
 *   BackupSource --BackupRun--&gt; either of these --RestoreRun--&gt; an empty data directory
 *
 *   a directory    groups, partitions/1/...
 *                  backup.manifest          written last
 *   a Repository   chunks/SHA-256           shared by all its backups
 *                  backups/ID.manifest      written last
 *                  locks/...                of those who write
 * </pre>
 *
 * <p>Both forms have the same files: those of a data directory at one point in time, as {@code
 * io.windlass.kernel.backup} explains, with location histories and samples.
 */
package io.windlass.server.backup;
