/**
 * Files in an object store, cut into chunks: those of backups, and the archive of money.
 *
 * <pre>
 *   X.logz --Offload--&gt; chunks in the store, and X.logz.stored, a StoredFile that names them
 *   a partition --StoredDisk--&gt; ChunkCache --&gt; FOLDER/SHA-256 in the store
 * </pre>
 *
 * <p>A partition never waits for the store. Its reads are served from the cache or end with a
 * {@code StoredFileException}, and its writes go to the local disk. Each upload has a folder of its
 * own, so nodes, clusters and restored copies never write or delete each other's objects.
 */
package io.windlass.edge.store;
