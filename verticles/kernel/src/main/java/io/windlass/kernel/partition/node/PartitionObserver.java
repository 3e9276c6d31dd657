package io.windlass.kernel.partition.node;

import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.rule.Moment;
import java.io.IOException;
import java.util.Optional;

/** Reports a partition's activity to the node that hosts it. Called on the partition's loop. */
public interface PartitionObserver {
    /** The snapshot at {@code sequence}, of {@code bytes} bytes, was loaded in {@code nanos}. */
    default void restored(long sequence, long bytes, long nanos) {}

    /** A snapshot at {@code sequence}, of {@code bytes} bytes, was written in {@code nanos}. */
    default void snapshotMade(long sequence, long bytes, long nanos) {}

    /** A snapshot could not be written or loaded. The log still has its data. */
    default void snapshotFailed(long sequence, Exception why) {}

    /**
     * The log now starts at {@code sequence}, and {@code bytes} were freed. Called at startup and
     * after trimming.
     */
    default void logEnded(long sequence, long bytes) {}

    /** Old segments could not be removed. A retry follows. */
    default void logNotEnded(Exception why) {}

    /** A round of the scrub has ended; {@code damaged} files wait for a repair. */
    default void filesChecked(int damaged) {}

    /**
     * An archive file with {@code rows} rows up to {@code sequence} was written in {@code nanos}.
     */
    default void sealed(int rows, long sequence, long nanos) {}

    /** Old rows could not be put into a file: they stay in memory for now. */
    default void sealingFailed(Exception why) {}

    /** A final file with this path was made. */
    default void finalFileMade(String path) {}

    /** A final file could not be written. A retry follows. */
    default void finalFileFailed(Exception why) {}

    /** The committed rows use {@code bytes} of memory, of which {@code lasting} cannot be evicted. */
    default void memory(long bytes, long lasting) {}

    /** Reports a table's committed row count, together with {@link #memory}. */
    default void rows(String table, long count) {}

    /** The room of the partition, at its start and after each change. */
    default void headroom(Headroom now) {}

    /** Recovery has read up to {@code index} of at least {@code commitIndex} entries. */
    void recovering(long index, long commitIndex);

    /** Recovery has finished. The counts cover the replay after the snapshot, if there was one. */
    void recovered(long frames, long events);

    /**
     * The committed rows have reached a sequence, on a leader or a follower.
     *
     * @param term the newest term known here, 0 for none since the start
     * @param digest of the rows with everything up to {@code newest}
     */
    default void reached(int term, Moment newest, long digest) {}

    /** The partition leads and decides. */
    void ready();

    /** This replica is not the leader; {@code leader} names the current one, if known. */
    default void following(Optional<String> leader) {}

    /** The partition's committed rows show that every node reads {@code format}. */
    default void formatInUse(int format) {}

    /** The highest format that any partition of this node has reported. */
    default int clusterFormat() {
        return FormatFeature.OLDEST_WRITTEN;
    }

    /** A shared table has changed. */
    void published(SharedTable table);

    /** Reports a frame's event count for one {@code type}, before {@link #committed}. */
    default void counted(int type, int events) {}

    /** Business events of one name have committed. */
    default void counted(String businessEvent, int count) {}

    /** A frame of {@code events} events has committed, {@code nanos} after it was decided. */
    void committed(int events, long nanos);

    /** One sync made {@code bytes} bytes durable and took {@code nanos}. */
    default void synced(long bytes, long nanos) {}

    /** Recovery has dropped an unreadable last write. */
    default void logCut() {}

    /**
     * One request failed with an exception. It has been answered and others are unaffected, but
     * this is a bug to log and count.
     */
    default void requestFailed(Throwable cause) {}

    /** The partition has stopped for good. */
    void failed(Throwable cause);

    /** A request was refused since a file cannot be read. The partition serves the others. */
    default void damaged(IOException cause) {
        requestFailed(cause);
    }
}
