package io.windlass.kernel.raft;

import io.microraft.model.impl.log.DefaultSnapshotChunkOrBuilder;
import io.microraft.model.impl.log.DefaultSnapshotEntryOrBuilder;
import io.microraft.model.impl.persistence.DefaultRaftEndpointPersistentStateOrBuilder;
import io.microraft.model.impl.persistence.DefaultRaftTermPersistentStateOrBuilder;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.persistence.RestoredRaftState;
import io.windlass.kernel.raft.replica.GroupMembers;
import io.windlass.kernel.raft.replica.LogPosition;
import io.windlass.kernel.raft.replica.Member;
import io.windlass.kernel.raft.replica.ReplicaRecord;
import java.util.List;

/** The state of a replica at its start, in the library's types. */
final class RestoredReplica {
    private RestoredReplica() {}

    /** The state from the older snapshot position on. */
    static RestoredRaftState of(ReplicaRecord record, List<LogEntry> entries) {
        Member self = new Member(record.member());
        LogPosition start = record.older();
        GroupMembers members = start.index() == 0 ? record.founders() : start.members();
        return new RestoredRaftState(
                new DefaultRaftEndpointPersistentStateOrBuilder()
                        .setLocalEndpoint(self)
                        .setVoting(members.voting().contains(record.member()))
                        .build(),
                record.founders().asOf(0).view(),
                new DefaultRaftTermPersistentStateOrBuilder()
                        .setTerm(record.term())
                        .setVotedFor(record.vote().isEmpty() ? null : new Member(record.vote()))
                        .build(),
                snapshot(start),
                entries);
    }

    private static SnapshotEntry snapshot(LogPosition position) {
        if (position.index() == 0) {
            return new DefaultSnapshotEntryOrBuilder().build();
        }
        return new DefaultSnapshotEntryOrBuilder()
                .setIndex(position.index())
                .setTerm(position.term())
                .setSnapshotChunks(List.of(new DefaultSnapshotChunkOrBuilder()
                        .setIndex(position.index())
                        .setTerm(position.term())
                        .setOperation(position.sequence())
                        .setSnapshotChunkIndex(0)
                        .setSnapshotChunkCount(1)
                        .setGroupMembersView(position.members().view())
                        .build()))
                .setGroupMembersView(position.members().view())
                .build();
    }
}
