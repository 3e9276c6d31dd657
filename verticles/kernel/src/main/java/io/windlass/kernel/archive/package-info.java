/**
 * The archive of ageing tables (see {@code table.RowType}). All but the newest rows are stored in
 * immutable sealed files, so that they can be evicted from memory. Filters show which keys may be
 * in those files.
 *
 * <pre>
 *   partitions/1/archive/
 *     transaction-ids-00000000000000000017-00000000000001000016.sealed     sequences, first to last
 *     transaction-ids-index-manifest.filter                                the runs of the index
 *     transaction-ids-index-9c41e07b5d2a6f13-0.filter                      a run's filter, for a range of hashes
 *     transaction-ids-index-9c41e07b5d2a6f13-entries.filter                its hashes, each with its sealed file
 *
 *   block 0         the metadata, and the time range of the ids
 *   block 1 ..      the hashes of the keys, sorted, 511 in a block
 *   then            the rows in the same order, as many as fit in a block; from format 5 on, ids are slim, see Shape
 *   then            if ids carry times: the hashes of the keys with another time or none
 *
 *   a block, 4,096 bytes, little-endian:
 *     content 4,088, zero-padded | number of the block u32 | crc32c u32 of all before it
 * </pre>
 *
 * <p>The hashes come first because a search needs only them. They are uniformly distributed, so a
 * search starts at the interpolated block and usually ends there or in the next; for ids with
 * crafted hashes it becomes a binary search. No file content stays in memory, and only recently
 * read files are open. Every read verifies checksums.
 *
 * <p>A file is installed atomically once it is durable, and only then may its rows be evicted. The
 * log also has every row. If a file cannot be written, its rows stay in memory; if it is found
 * damaged at startup, it is skipped together with the snapshot that names it, and rebuilt. A replay
 * that reaches the rows of an existing file rewrites it identically, because its directory entry
 * may not be durable.
 *
 * <p><em>Filters</em> are blocked Bloom filters (Putze, Sanders, Singler: Cache-, Hash- and
 * Space-Efficient Bloom Filters, 2007): one block of 64 bytes for a key, four bytes for a row, about
 * 1 false positive in 90,000.
 *
 * <p>The <em>index</em> of a table consists of runs, each for consecutive files. The newest run is a
 * filter in memory for up to 16 files. It is then stored and mapped, and {@link
 * io.windlass.kernel.archive.IndexLevels} merges the stored runs into at most three. So a new id
 * probes at most four filters, plus those that await a merge, and a start reads the hashes of at
 * most 16 files. A match in a merged run names the one file to search. The price is that merges
 * rewrite the 16 bytes of an id more often as history grows, with its cube root.
 *
 * <p>The index is derived from the sealed files. No snapshot, backup or other node knows it.
 *
 * <pre>
 *   the manifest or a filter is missing     a start indexes the files again
 *   a snapshot names fewer or other files   the runs count as far as the fingerprints agree
 *   a block of a run is damaged             lookups search the sealed files; the run is rebuilt
 *   a sealed file is damaged                the manifest is deleted, so the next start checks all files
 * </pre>
 *
 * <p><em>Times.</em> UUIDv7 and ULID values start with a timestamp. Each file records the narrow
 * time range of most of its ids. The filters of these ids are probed only for ids in that range,
 * and a new id is later, so they are rarely read and need no memory. An id outside its file's
 * range, for example from a wrong clock, goes into the filters that are always probed. A timestamp
 * thus only decides where to look, never whether an id is known. A text id that is not a UUID is
 * stored as a hash, which hides its timestamp.
 *
 * <p>The permanent cost of an id:
 *
 * <pre>
 *                                   on disk, beside the log     memory
 *   carries its time                52 to 60 bytes              none
 *   random, or text                 64 to 68 bytes              4 bytes of the page cache
 * </pre>
 *
 * <p>Rows that expire, as message ids do, leave their files by {@link
 * io.windlass.kernel.archive.SealedThinning}. A run is rebuilt when half of its keys have left.
 *
 * <p>A process keeps about 300 bytes for each file, and a snapshot names all of them. Sealed files are not
 * merged, which will matter at some hundred thousand of them.
 */
package io.windlass.kernel.archive;
