/**
 * The kernel's disk on a real file system, and the only package of the server that uses Chronicle.
 *
 * <p>The one writer of a file uses positioned channel writes or stores into a mapping, and syncs
 * both with {@code force(false)}. Readers copy out of a read-only mapping, or lease slices of it for
 * a socket. The mapping shows a write at once: it shares the page cache with buffered and mapped
 * writes, and a direct write invalidates the cached pages, so the next access reads them from disk.
 * Files are preallocated, never sparse, and only their filled part is mapped for writing.
 *
 * <p>Where supported, {@code write} appends to files that this process created with direct I/O, in whole pages;
 * the last page is cached and rewritten with the next append. Copying into the page cache would
 * cost a fully loaded node much of its CPU time. In files from an earlier process only large writes
 * are direct, because the partial last page would have to be read first. Tiny files always use the
 * page cache. {@code PageChannel} keeps the two paths on separate pages.
 *
 * <p>A file is filled with zeros in synced steps of 1 MiB. Its target size must survive a crash, so
 * it is part of the name until the file is full:
 *
 * <pre>
 *   data/~lock                          held while a process has the directory open
 *   data/~clock                         the time at which a node last ran here
 *   data/~spares/3~268435456            zeros, filled ahead; full when as long as its name says
 *   data/~ballast                       deleted when the disk has no block left
 *   data/~used/7                        a large deleted file, kept for reuse; never a segment
 *   data/log/1/000001.log               full
 *   data/log/1/000002.log~268435456     being filled; list() and open() call it 000002.log
 *   data/raft/1/vote~new                the temporary file of replace()
 *
 *   create, spare ready:    ~spares/3~N --rename--> 000002.log             one rename and its syncs
 *   create, none ready:     000002.log~N, the first part, the rest later; renamed when full
 *   open after a crash:     000002.log~N resumes at its length, rounded down to a step
 * </pre>
 *
 * <p>The first part is 16 MiB for the first file that is open and an n-th of that for the n-th, so
 * that starting many partitions takes little longer than starting one. The rest is filled slowly
 * until their writers need it.
 *
 * <p>Written zeros spare each sync an update of metadata, but double the bytes. So while most bytes
 * arrive in large writes, a step only allocates its blocks, with Linux's {@code fallocate}. If small
 * writes then reach such a file, their writer writes the zeros a step ahead. A restart forgets which
 * files these are, which only slows their syncs.
 *
 * <p>A step counts as filled when it is synced, and only a filled step takes data; so rounding down
 * never overwrites data, and a length that ends on a step is trusted after a sync. Up to two spares
 * of each size wait for the next {@code create}, for all directories together; the directory {@code
 * ~spares} may be deleted while no process runs.
 */
package io.windlass.edge.disk;
