package io.windlass.kernel.raft.replica;

import io.microraft.RaftEndpoint;
import io.microraft.model.impl.log.DefaultRaftGroupMembersViewOrBuilder;
import io.microraft.model.log.RaftGroupMembersView;
import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The members of a group as of one entry of its log.
 *
 * @param index the entry's index; for founders 0, or the last index of a restored backup
 * @param all the ids of all members
 * @param voting the ids of those that vote; the others are catching up
 */
public record GroupMembers(long index, List<String> all, List<String> voting) {
    /** The empty membership of a group that is not founded yet. */
    public static final GroupMembers NOBODY = new GroupMembers(0, List.of(), List.of());

    /** The founders of a group; all of them vote. */
    public static GroupMembers founders(List<String> ids) {
        return new GroupMembers(0, ids, ids);
    }

    public static GroupMembers of(RaftGroupMembersView view) {
        return new GroupMembers(view.getLogIndex(), ids(view.getMembers()), ids(view.getVotingMembers()));
    }

    /** The same members as of another entry. */
    public GroupMembers asOf(long other) {
        return new GroupMembers(other, all, voting);
    }

    public RaftGroupMembersView view() {
        return new DefaultRaftGroupMembersViewOrBuilder()
                .setLogIndex(index)
                .setMembers(endpoints(all))
                .setVotingMembers(endpoints(voting))
                .build();
    }

    /** Index u64, then both lists. */
    public void write(Sink sink) {
        sink.u64(index);
        writeIds(sink, all);
        writeIds(sink, voting);
    }

    public static GroupMembers read(Source source) {
        return new GroupMembers(source.u64(), readIds(source), readIds(source));
    }

    /** Count u16, then the texts. */
    public static void writeIds(Sink sink, Collection<String> ids) {
        sink.u16(ids.size());
        ids.forEach(sink::text);
    }

    public static List<String> readIds(Source source) {
        int count = source.u16();
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ids.add(source.text());
        }
        return List.copyOf(ids);
    }

    public static List<String> ids(Collection<RaftEndpoint> endpoints) {
        return endpoints.stream().map(endpoint -> endpoint.getId().toString()).toList();
    }

    public static List<RaftEndpoint> endpoints(List<String> ids) {
        return ids.stream().map(id -> (RaftEndpoint) new Member(id)).toList();
    }
}
