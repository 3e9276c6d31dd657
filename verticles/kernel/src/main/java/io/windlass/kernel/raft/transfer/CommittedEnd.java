package io.windlass.kernel.raft.transfer;

import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.ports.FrameLocation;
import io.windlass.kernel.raft.messages.FrameOperation;
import io.windlass.kernel.raft.replica.ReplicaRecord;

/**
 * The newest entry that a member has both applied and synced.
 *
 * @param index its index
 * @param term its term
 * @param next the first byte after its frame
 * @param record the member's record at that moment
 */
public record CommittedEnd(long index, int term, FrameLocation next, ReplicaRecord record) {
    public static CommittedEnd of(FrameOperation frame, ReplicaRecord record) {
        LogFrameHeader header = frame.header();
        FrameLocation next =
                new FrameLocation(frame.place().segment(), frame.place().offset() + header.length());
        return new CommittedEnd(header.index(), header.term(), next, record);
    }
}
