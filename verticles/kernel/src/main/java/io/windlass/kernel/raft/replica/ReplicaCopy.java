package io.windlass.kernel.raft.replica;

import io.windlass.kernel.ports.CopyTarget;
import io.windlass.kernel.ports.ReadableDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Copies a replica's record for a backup. The copy forms a group of one, because it could not reach
 * a majority of the original members.
 */
public final class ReplicaCopy {
    private final ReplicaRecord record;

    private ReplicaCopy(ReplicaRecord record) {
        this.record = record;
    }

    /** Reads a replica's record; empty for a directory that holds no replica yet. */
    public static Optional<ReplicaCopy> of(ReadableDisk disk, String directory) throws IOException {
        return ReplicaFormat.saved(disk, directory).map(ReplicaCopy::new);
    }

    /** The newest term it had seen. */
    public int term() {
        return record.term();
    }

    /** An index that was committed. */
    public long index() {
        return record.newer().index();
    }

    /** The record of a log that ends earlier, with this entry and its last event. */
    public ReplicaCopy endingWith(long index, int term, long sequence) {
        LogPosition start = record.older().index() <= index
                ? record.older()
                : new LogPosition(
                        index, term, sequence, record.older().members().asOf(0));
        return new ReplicaCopy(
                new ReplicaRecord(record.member(), record.founders(), record.term(), record.vote(), start, start));
    }

    /**
     * Writes the copy.
     *
     * @param lastIndex the newest entry of the copied log
     */
    public void write(CopyTarget target, String directory, long lastIndex) throws IOException {
        byte[] content = record.alone(lastIndex).encode();
        target.append(ReplicaRecord.path(directory), ByteBuffer.wrap(content));
    }
}
