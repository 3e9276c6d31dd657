package io.windlass.kernel.raft.messages;

import io.microraft.MembershipChangeMode;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.impl.groupop.DefaultUpdateRaftGroupMembersOpOrBuilder;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.kernel.log.LogFrameHeader;
import io.windlass.kernel.raft.replica.GroupMembers;
import io.windlass.kernel.raft.replica.Member;
import java.util.Locale;

/**
 * The library's entry for a change of members as the payload of a frame: all members, the voting
 * ones (count u16 and texts each), the affected member (text), the change in lower case (text).
 */
final class MembersChange {
    private MembersChange() {}

    static FrameOperation frame(UpdateRaftGroupMembersOp change) {
        Sink sink = new Sink(256);
        GroupMembers.writeIds(sink, GroupMembers.ids(change.getMembers()));
        GroupMembers.writeIds(sink, GroupMembers.ids(change.getVotingMembers()));
        sink.text(change.getEndpoint().getId().toString());
        sink.text(change.getMode().name().toLowerCase(Locale.ROOT));
        return FrameOperation.plain(LogFrameHeader.Kind.MEMBERS, sink.toBytes());
    }

    static UpdateRaftGroupMembersOp read(byte[] payload) {
        Source source = new Source(payload);
        return new DefaultUpdateRaftGroupMembersOpOrBuilder()
                .setMembers(GroupMembers.endpoints(GroupMembers.readIds(source)))
                .setVotingMembers(GroupMembers.endpoints(GroupMembers.readIds(source)))
                .setEndpoint(new Member(source.text()))
                .setMode(MembershipChangeMode.valueOf(source.text().toUpperCase(Locale.ROOT)))
                .build();
    }
}
