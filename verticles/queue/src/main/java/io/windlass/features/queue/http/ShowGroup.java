package io.windlass.features.queue.http;

import io.windlass.features.queue.state.Lag;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.Topic;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Asks all logs for a group: first for its members and lanes, then for its offsets there. */
public final class ShowGroup {
    private final Group.Id id;
    private final List<GroupState.Reader> members = new ArrayList<>();
    private final List<Group.Change> changes = new ArrayList<>();
    private final Map<Broker.NamedPartition, Optional<String>> owners = new TreeMap<>(Assignment.ORDER);

    /** The topics that the group reads by HTTP, and so from the start of each partition. */
    private final Set<String> polled = new TreeSet<>();

    public ShowGroup(Group.Id id) {
        this.id = id;
    }

    public Step<Topics, GroupState> read(int logs) {
        return Plan.readAll(logs, new ReadMembers(id)).then(parts -> {
            parts.forEach(part -> part.ifPresent(this::add));
            return parts.stream().allMatch(Optional::isEmpty)
                    ? Plan.refuse(QueueRejection.GROUP_NOT_FOUND)
                    : Plan.readAll(logs, new ReadOffsets(id, List.copyOf(owners.keySet()), List.copyOf(polled)))
                            .map(this::state);
        });
    }

    private GroupState state(List<List<Offsets>> parts) {
        List<GroupState.Share> shares = parts.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(Offsets::lane, Assignment.ORDER))
                .map(one ->
                        one.share(owners.getOrDefault(one.lane, Optional.empty()), polled.contains(one.lane.topic())))
                .toList();
        return new GroupState(members, shares, changes);
    }

    private void add(Part part) {
        changes.addAll(part.changes);
        polled.addAll(part.polled);
        part.lanes.forEach(lane -> owners.putIfAbsent(lane, Optional.empty()));
        for (GroupMember member : part.members) {
            String name = member.id().member();
            if (member.isByHttp()) {
                polled.addAll(Assignment.topics(member.metadata("")));
            }
            members.add(new GroupState.Reader(name, ReaderGroups.clientId(member.client())));
            Assignment.assigned(member.assignment())
                    .all()
                    .forEach(lane -> owners.put(
                            lane, Optional.of(name).filter(any -> Sharing.of(member) == Sharing.PARTITIONS)));
        }
    }

    private record Part(
            List<Group.Change> changes,
            List<Broker.NamedPartition> lanes,
            List<GroupMember> members,
            @Since(5) List<String> polled) {}

    private record ReadMembers(Group.Id id) implements RowLookup<Topics, Optional<Part>> {
        @Override
        public Optional<Part> read(Topics rows, Moment now) {
            return rows.readers
                    .groups
                    .find(id)
                    .map(group -> new Part(
                            group.changes(),
                            rows.readers.lanesOf(group),
                            rows.readers.members(group).toList(),
                            polledTopics(rows, group)));
        }

        private static List<String> polledTopics(Topics rows, Group group) {
            return rows.readers.progressOf(group).stream()
                    .filter(progress -> rows.deliveries.open.isPolled(progress.id()))
                    .flatMap(progress -> rows.name(progress.id().lane()).stream())
                    .map(Broker.NamedPartition::topic)
                    .distinct()
                    .toList();
        }
    }

    private record Offsets(
            Broker.NamedPartition lane,
            long committed,
            long end,
            @Since(4) Optional<Long> lag,
            @Since(5) boolean lacksCommit) {
        static Offsets of(Topics rows, Group.Id group, Broker.NamedPartition name, TopicPartition lane) {
            Progress progress = rows.readers.progress(group, lane);
            Lag lag = Lag.of(rows, group, lane);
            // The mirror of a topic in Kafka knows only the offsets that the group has reached.
            long end = group.tenant() < 0 ? progress.next() : lane.end();
            return new Offsets(
                    name,
                    lag.committed(),
                    end,
                    Optional.of(lag.messages()),
                    !rows.readers.progress.contains(progress.id()));
        }

        GroupState.Share share(Optional<String> member, boolean isPolled) {
            long count = lacksCommit && !isPolled ? 0 : lag.orElse(Math.max(0, end - committed));
            return new GroupState.Share(lane.topic(), lane.partition(), committed, end, count, member);
        }
    }

    private record ReadOffsets(
            Group.Id id,
            List<Broker.NamedPartition> lanes,
            @Since(5) List<String> wholeTopics) implements RowLookup<Topics, List<Offsets>> {
        @Override
        public List<Offsets> read(Topics rows, Moment now) {
            List<Offsets> all = new ArrayList<>();
            Set<Broker.NamedPartition> names = new LinkedHashSet<>(lanes);
            for (String topic : wholeTopics) {
                rows.topics.find(new Topic.Id(id.tenant(), topic)).stream()
                        .flatMap(found -> rows.lanesHere(found).stream())
                        .forEach(lane -> names.add(
                                new Broker.NamedPartition(topic, lane.id().partition())));
            }
            for (Broker.NamedPartition name : names) {
                rows.lane(id.tenant(), name).ifPresent(lane -> all.add(Offsets.of(rows, id, name, lane)));
            }
            return all;
        }
    }
}
