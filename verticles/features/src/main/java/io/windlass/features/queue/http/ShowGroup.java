package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Assignment;
import io.windlass.features.queue.state.Group;
import io.windlass.features.queue.state.GroupMember;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.TopicPartition;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Asks all logs for a group: first for its members and lanes, then for its offsets there. */
public final class ShowGroup implements Verb.Gathering<Topics> {
    private final Group.Id id;
    private final List<GroupState.Reader> members = new ArrayList<>();
    private final List<Group.Change> changes = new ArrayList<>();
    private final Map<Broker.NamedPartition, Optional<String>> owners =
            new TreeMap<>(Assignment.ORDER);
    private final Map<Broker.NamedPartition, GroupState.Share> shares =
            new TreeMap<>(Assignment.ORDER);
    private boolean exists;
    private boolean isSecondRound;

    public ShowGroup(Group.Id id) {
        this.id = id;
    }

    @Override
    public Question<Topics> question(int index) {
        return (rows, now) -> {
            if (isSecondRound) {
                readOffsets(rows);
            } else {
                rows.readers.groups.find(id).ifPresent(group -> readMembers(rows, group));
            }
            return new Finding.Found<>(Logs.DONE);
        };
    }

    @Override
    public Optional<Answer> answer() {
        if (!exists) {
            return Optional.of(Answer.rejected(QueueRejection.GROUP_NOT_FOUND));
        }
        if (isSecondRound) {
            return Optional.of(Answer.done(state()));
        }
        isSecondRound = true;
        return Optional.empty();
    }

    public GroupState state() {
        return new GroupState(members, List.copyOf(shares.values()), changes);
    }

    private void readMembers(Topics rows, Group group) {
        exists = true;
        changes.addAll(group.changes());
        rows.readers.lanesOf(group).forEach(lane -> owners.putIfAbsent(lane, Optional.empty()));
        for (GroupMember member : rows.readers.members(group).toList()) {
            String name = member.id().member();
            members.add(new GroupState.Reader(name, member.client()));
            Assignment.assigned(member.assignment())
                    .all()
                    .forEach(lane -> owners.put(lane, Optional.of(name)));
        }
    }

    private void readOffsets(Topics rows) {
        Group group = rows.readers.group(id);
        owners.forEach(
                (name, owner) -> {
                    Optional<TopicPartition> lane = rows.lane(id.tenant(), name);
                    if (lane.isPresent()) {
                        long committed = rows.readers.progress(group, lane.get()).committed();
                        shares.put(
                                name,
                                GroupState.Share.of(name, committed, lane.get().end(), owner));
                    }
                });
    }
}
