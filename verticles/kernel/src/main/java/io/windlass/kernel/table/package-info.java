/**
 * The state of a partition: named tables of fixed-width rows.
 *
 * <pre>
 *   rules (decide)  --read-->  pending layer  --falls through-->  committed rows
 *   events (evolve) --write->  pending layer     commit moves down ---^
 *   followers, replay          -------------------write directly------^
 *   queries, views             -------------------read only-----------^
 *   scans, snapshots           a frozen cut of the committed rows (before-images)
 * </pre>
 *
 * <p>A row is an immutable record in rules and a run of 64-bit words in memory. Its position
 * depends only on the log: new rows are appended, and the table's last row fills the gap of a
 * removed row. So the same log gives the same bytes, the same digest and the same order on every
 * replica. No code here iterates a hash map.
 *
 * <p>This also holds on a leader, because a frame records insertions and removals in order, even
 * for the same key, and commits them in that order. In a numbered table, a removed row leaves a
 * tombstone instead, and its number is not reused. The space of removed byte strings is reused; a
 * leader allocates and frees it when it decides, see {@code ByteRooms}.
 *
 * <p><em>Ageing tables</em>, whose rows are put once and never change (ids that are kept forever),
 * hold the newest rows in memory and all but the very newest in sealed files, see {@code
 * kernel.archive}. A row is evicted only once its file is durable, which depends on the disk and
 * may differ between replicas. Eviction is not observable: rules and questions find a row in a file
 * as they find one in memory, digest and count are those of all rows ever put, and a snapshot has
 * every row, in itself or in the files it names.
 *
 * <p>Cache misses dominate the run time, so row access takes as few steps as possible. A numbered
 * key needs no search, each frame keeps its uncommitted rows in one array, and rows can be updated
 * in place. Rows are prefetched ("touched") in batches when a frame is decided and again when it
 * commits. Keys are passed as words, and the most frequent event is applied directly from its
 * bytes, because allocations push rows out of the CPU cache.
 *
 * <p>{@code RowBatch}, {@code OpenRows} and {@code AppendBatch} take the keys of
 * hundreds of commands through each of these steps together.
 */
package io.windlass.kernel.table;
