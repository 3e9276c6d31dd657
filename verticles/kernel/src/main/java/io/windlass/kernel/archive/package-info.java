/**
 * The archive of ageing tables (see {@code table.RowType}). All but the newest rows are stored in
 * immutable sealed files, so that they can be evicted from memory. Filters show which keys may be
 * in those files.
 *
 * <pre>
 *   partitions/1/archive/
 *     transaction-ids-00000000000000000017-00000000000001000016.sealed     sequences, first to last
 *     transaction-ids-other-3.filter                                       of this process only
 *
 *   block 0         the metadata, and the time range of the ids
 *   block 1 ..      the hashes of the keys, sorted, 511 in a block
 *   then            the rows in the same order, as many as fit in a block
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
 * Space-Efficient Bloom Filters, 2007): one block of 64 bytes for a key, four bytes for a row, at
 * most 1 false positive in 100,000. {@link io.windlass.kernel.archive.FilterChain} shows their
 * arrangement. The newest ones are in memory; when full ones of all tables take more than a quarter
 * of the memory for tables, the oldest moves into a mapped file, and every four on disk are merged.
 * So the number of filters to probe grows with the logarithm of the number of ids, and a match
 * narrows the search to the few files of one unmerged filter.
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
 *   carries its time                60 to 68 bytes              none
 *   random, or text                 60 to 68 bytes              4 bytes of the page cache
 * </pre>
 *
 * <p>Rows that expire, as message ids do, leave their files by {@link
 * io.windlass.kernel.archive.SealedThinning}. Their filters shrink with the next start.
 *
 * <p>A process keeps about 300 bytes for each file, and a snapshot names all of them. Files are not
 * merged, which will matter at some hundred thousand of them.
 */
package io.windlass.kernel.archive;
