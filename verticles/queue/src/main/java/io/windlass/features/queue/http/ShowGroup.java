package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Asks all logs for a group: first for its members and lanes, then for its offsets there. */
public final class ShowGroup {
    private final Group.Id id;
    private final List<GroupState.Reader> members = new ArrayList<>();
    private final List<Group.Change> changes = new ArrayList<>();
    private final Map<Broker.NamedPartition, Optional<String>> owners = new TreeMap<>(Assignment.ORDER);

    public ShowGroup(Group.Id id) {
        this.id = id;
    }

    public Step<Topics, GroupState> read(int logs) {
        return Plan.readAll(logs, new ReadMembers(id)).then(parts -> {
            parts.forEach(part -> part.ifPresent(this::add));
            return parts.stream().allMatch(Optional::isEmpty)
                    ? Plan.refuse(QueueRejection.GROUP_NOT_FOUND)
                    : Plan.readAll(logs, new ReadOffsets(id, List.copyOf(owners.keySet())))
                            .map(this::state);
        });
    }

    private GroupState state(List<List<Offsets>> parts) {
        List<GroupState.Share> shares = parts.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Offsets::lane, Assignment.ORDER))
                .map(one -> one.share(owners.get(one.lane)))
                .toList();
        return new GroupState(members, shares, changes);
    }

    private void add(Part part) {
        changes.addAll(part.changes);
        part.lanes.forEach(lane -> owners.putIfAbsent(lane, Optional.empty()));
        for (GroupMember member : part.members) {
            String name = member.id().member();
            members.add(new GroupState.Reader(name, ReaderGroups.clientId(member.client())));
            Assignment.assigned(member.assignment())
                    .all()
                    .forEach(lane -> owners.put(
                            lane, Optional.of(name).filter(any -> Sharing.of(member) == Sharing.PARTITIONS)));
        }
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

    private record Offsets(
            Broker.NamedPartition lane,
            long committed,
            long end,
            @Since(4) Optional<Long> lag) {
        static Offsets of(Topics rows, Group group, Broker.NamedPartition name, TopicPartition lane) {
            Progress shown = rows.readers.shown(rows.readers.progress(group, lane));
            return new Offsets(name, shown.done(), lane.end(), Optional.of(rows.readers.lag(shown, lane)));
        }

        GroupState.Share share(Optional<String> member) {
            return lag.map(count -> new GroupState.Share(lane.topic(), lane.partition(), committed, end, count, member))
                    .orElseGet(() -> GroupState.Share.of(lane, committed, end, member));
        }
    }

    private record ReadOffsets(Group.Id id, List<Broker.NamedPartition> lanes)
            implements RowLookup<Topics, List<Offsets>> {
        @Override
        public List<Offsets> read(Topics rows, Moment now) {
            Group group = rows.readers.group(id);
            List<Offsets> all = new ArrayList<>();
            for (Broker.NamedPartition name : lanes) {
                rows.lane(id.tenant(), name).ifPresent(lane -> all.add(Offsets.of(rows, group, name, lane)));
            }
            return all;
        }
    }
}
