package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Assignment;
import io.windlass.features.queue.state.Group;
import io.windlass.features.queue.state.GroupMember;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Sharing;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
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
    private final Map<Broker.NamedPartition, Optional<String>> owners = new TreeMap<>(Assignment.ORDER);
    private final Map<Broker.NamedPartition, GroupState.Share> shares = new TreeMap<>(Assignment.ORDER);
    private boolean exists;
    private boolean isSecondRound;

    public ShowGroup(Group.Id id) {
        this.id = id;
    }

    @Override
    public BoundLookup<Topics> question(int index) {
        return isSecondRound
                ? new ReadOffsets(id, List.copyOf(owners.keySet())).into(this::add)
                : new ReadMembers(id).into(found -> found.ifPresent(this::add));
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

    private void add(Part part) {
        exists = true;
        changes.addAll(part.changes);
        part.lanes.forEach(lane -> owners.putIfAbsent(lane, Optional.empty()));
        for (GroupMember member : part.members) {
            String name = member.id().member();
            members.add(new GroupState.Reader(name, member.client()));
            Assignment.assigned(member.assignment())
                    .all()
                    .forEach(lane -> owners.put(
                            lane, Optional.of(name).filter(any -> Sharing.of(member) == Sharing.PARTITIONS)));
        }
    }

    private void add(List<Offsets> all) {
        all.forEach(one ->
                shares.put(one.lane, GroupState.Share.of(one.lane, one.committed, one.end, owners.get(one.lane))));
    }

    private record Part(List<Group.Change> changes, List<Broker.NamedPartition> lanes, List<GroupMember> members) {}

    private record ReadMembers(Group.Id id) implements RowLookup<Topics, Optional<Part>> {
        @Override
        public Optional<Part> read(Topics rows, Moment now) {
            return rows.readers
                    .groups
                    .find(id)
                    .map(group -> new Part(
                            group.changes(),
                            rows.readers.lanesOf(group),
                            rows.readers.members(group).toList()));
        }
    }

    private record Offsets(Broker.NamedPartition lane, long committed, long end) {}

    private record ReadOffsets(Group.Id id, List<Broker.NamedPartition> lanes)
            implements RowLookup<Topics, List<Offsets>> {
        @Override
        public List<Offsets> read(Topics rows, Moment now) {
            Group group = rows.readers.group(id);
            List<Offsets> all = new ArrayList<>();
            for (Broker.NamedPartition name : lanes) {
                rows.lane(id.tenant(), name)
                        .ifPresent(lane -> all.add(new Offsets(
                                name, rows.readers.progress(group, lane).done(), lane.end())));
            }
            return all;
        }
    }
}
