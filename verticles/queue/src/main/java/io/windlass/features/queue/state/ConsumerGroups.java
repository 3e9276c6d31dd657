package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Protocols;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.membership.StickyAssignor;
import io.windlass.features.queue.state.membership.TopicSizes;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.record.SortedRecords;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import io.windlass.kernel.table.NameIndex;
import io.windlass.kernel.table.RowType;
import io.windlass.kernel.table.TableSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The consumer groups, their members and their progress. */
public final class ConsumerGroups {
    static final List<RowType<?>> TABLES = List.of(Group.ROWS, GroupMember.ROWS, Progress.ROWS);

    public final Records<Group.Id, Group> groups;
    public final NameIndex<Group> groupsByName;
    public final Records<GroupMember.Id, GroupMember> members;
    public final Records<Progress.Id, Progress> progress;
    public final Records<Progress.Id, OpenKeys> openKeys;
    public final SortedRecords<Group> byNumber;
    public final SortedRecords<Group> byDeadline;
    public final SortedRecords<GroupMember> membersByEnd;
    final SortedRecords<Progress> progressByGroup;
    public final SortedRecords<Progress> progressByDeath;
    public final LongPolls<Integer, Group> arrivals = new LongPolls<>(Group::number);

    public final LongPolls<Progress.Id, Progress> moves = new LongPolls<>(Progress::id);

    /** By the end of the session, since views see no names. The end of a join phase renews it. */
    public final LongPolls<Long, GroupMember> sessions = new LongPolls<>(GroupMember::endsAtNanos);

    private final Topics topics;

    ConsumerGroups(TableSource source, Topics topics) {
        this.topics = topics;
        this.groups = Group.ROWS.in(source);
        this.groupsByName =
                groups.namedBy(row -> row.id().tenant(), row -> row.id().group());
        this.members = GroupMember.ROWS.in(source);
        this.progress = Progress.ROWS.in(source);
        this.openKeys = OpenKeys.ROWS.in(source);
        this.byNumber = groups.sortedBy(Group::number);
        this.byDeadline = groups.sortedBy(group -> group.state().deadlineAtNanos());
        this.membersByEnd = members.sortedBy(GroupMember::endsAtNanos);
        this.progressByGroup = progress.sortedBy(one -> one.id().group().high());
        this.progressByDeath = progress.sortedBy(Progress::deadAtNanos);
        members.follow(sessions);
        groups.follow(arrivals);
        progress.follow(moves);
    }

    /** The group with this name, or a new one that is not stored yet. */
    public Group group(Group.Id id) {
        return groups.find(id)
                .orElseGet(() -> new Group(id, topics.next(Counter.GROUPS), Group.State.NEW, List.of(), List.of()));
    }

    public boolean mayBeLarge() {
        return topics.count(Counter.LARGE_GROUPS) > 0;
    }

    public void put(Group group) {
        topics.used(Counter.GROUPS, group.number());
        groups.put(group);
    }

    public Optional<GroupMember> member(Group group, String id) {
        return members.find(new GroupMember.Id(group.number(), id));
    }

    public Stream<GroupMember> members(Group group) {
        return group.members().stream().map(id -> member(group, id).orElseThrow());
    }

    /** The other member that has the {@code group.instance.id} of the member {@code id}. */
    public Optional<GroupMember> twin(Group group, String id) {
        Optional<String> instance = ReaderGroups.instance(id);
        return group.members().stream()
                .filter(other -> instance.isPresent()
                        && !other.equals(id)
                        && ReaderGroups.instance(other).equals(instance))
                .flatMap(other -> member(group, other).stream())
                .filter(other -> !other.isByHttp())
                .findFirst();
    }

    /** The refusal of an id that no member has. */
    public QueueRejection stranger(Group group, String id) {
        return twin(group, id).isPresent() ? QueueRejection.MEMBER_FENCED : QueueRejection.MEMBER_UNKNOWN;
    }

    /** Gives a member the place of another, without a rebalance. */
    public void replace(Group group, String old, GroupMember member) {
        UnaryOperator<String> renamed = id -> id.equals(old) ? member.id().member() : id;
        members.remove(new GroupMember.Id(group.number(), old));
        members.put(member);
        Group.State state = group.state();
        put(group.withMembers(group.members().stream().map(renamed).toList())
                .with(state.with(state.type(), renamed.apply(state.leader()))));
    }

    /** The keys of the open messages of a progress, and its backlogs. */
    public OpenKeys keys(Progress of) {
        return keptKeys(of).with(List.of(), of, topics.deliveries);
    }

    private OpenKeys keptKeys(Progress of) {
        return openKeys.find(of.id())
                .map(keys -> keys.within(
                        topics.lane(of.id().lane()).map(TopicPartition::start).orElse(0L), of.next()))
                .orElseGet(() -> new OpenKeys(of.id(), List.of(), List.of()));
    }

    /** Removes a progress, which must exist. */
    public void forget(Progress.Id id) {
        closeOthers(id, LongStream.empty());
        progress.remove(id);
        openKeys.removeIfPresent(id);
    }

    /** Stores a progress, and removes the rows of the messages that it no longer has open. */
    public void advance(Progress changed) {
        Progress after = topics.deliveries.isRevised() ? changed.disjoint() : changed;
        closeOthers(after.id(), after.offsets());
        progress.put(after);
    }

    /** Stores a progress whose offset was set. */
    public void reset(Progress changed) {
        if (topics.deliveries.isRevised()) {
            openKeys.removeIfPresent(changed.id());
        }
        advance(changed);
    }

    private void closeOthers(Progress.Id id, LongStream ascending) {
        long[] open = ascending.toArray();
        progress.find(id)
                .ifPresent(before -> before.offsets()
                        .filter(offset -> Arrays.binarySearch(open, offset) < 0)
                        .mapToObj(id::at)
                        .forEach(topics.deliveries::close));
    }

    /** Returns a copy whose committed offset is not beyond any backlog. */
    public Progress shown(Progress of) {
        return of.committedUpTo(keptKeys(of).backlogs().stream()
                .mapToLong(OpenKeys.Keyed::offset)
                .min()
                .orElse(Long.MAX_VALUE));
    }

    /** The offsets that a group has yet to commit, without the gaps of restores, and its redriven messages. */
    public long lag(Progress shown, TopicPartition lane) {
        OffsetGaps gaps = OffsetGaps.of(topics, lane);
        long from = gaps.next(Math.max(lane.start(), shown.done()));
        long behind = Math.max(0, lane.end() - from - gaps.countFrom(from));
        // Kafka's consumers commit before the marker of the last transaction.
        boolean isDone = behind == 1 && topics.indexes.isHidden(lane, from);
        return (isDone ? 0 : behind) + shown.redriven().count();
    }

    /** The progress from which a poll goes on. A group that no longer shares by key goes back to its backlogs. */
    public Progress polled(Group group, TopicPartition lane, Sharing share) {
        Progress found = progress(group, lane);
        boolean goesOn = share == Sharing.KEYS || keptKeys(found).backlogs().isEmpty();
        return (goesOn ? found : found.from(shown(found).committed(), found.note())).disjoint();
    }

    /**
     * The messages below {@code end} that a member may be given of one lane. By key, a range without a span has to be
     * opened first.
     */
    public List<DeliverableRange> deliverable(
            String topic, Progress of, long end, Sharing share, long holder, long nowNanos) {
        if (share == Sharing.PARTITIONS && topics.deliveries.isHeld(of, holder, nowNanos)) {
            return List.of();
        }
        List<DeliverableRange> all = DeliverableRange.of(topic, of, end, nowNanos);
        if (share == Sharing.KEYS) {
            OpenKeys keys = keys(of);
            OptionalLong drained = keys.drained();
            all.removeIf(one -> one.span().isPresent() || drained.isPresent());
            drained.ifPresent(
                    from -> all.add(new DeliverableRange(topic, of.id().lane(), from, of.next(), Optional.empty())));
            all.addAll(keys.free(topic, of, nowNanos));
        }
        return all;
    }

    /** Adds or updates {@code member} and starts a rebalance. */
    public void join(Group group, GroupMember member, Moment moment) {
        members.put(member);
        List<String> ids = new ArrayList<>(group.members());
        boolean isNew = !ids.contains(member.id().member());
        if (isNew) {
            ids.add(member.id().member());
        }
        String why = (isNew ? " has come" : " has joined again");
        rebalance(group.withMembers(ids), "member " + member.id().member() + why, moment);
    }

    /** Removes members, and starts a rebalance. */
    public void leave(Group group, List<String> gone, String why, Moment moment) {
        List<String> left = new ArrayList<>(group.members());
        for (String id : gone) {
            members.remove(new GroupMember.Id(group.number(), id));
            left.remove(id);
        }
        rebalance(group.withMembers(left), why, moment);
    }

    /** Starts a rebalance, and completes the join phase at once if no member has to rejoin. */
    private void rebalance(Group group, String why, Moment moment) {
        long patience = members(group)
                .filter(member -> !member.isByHttp())
                .mapToLong(member -> member.times().rebalanceNanos())
                .max()
                .orElse(0);
        boolean isBegun = group.state().phase() == Group.Phase.JOINING;
        long deadline = isBegun ? group.state().deadlineAtNanos() : moment.timeNanos() + patience;
        Group joining = group.with(group.state().in(Group.Phase.JOINING, deadline));
        settle(joining.because(moment.timeNanos(), why), moment);
    }

    /** Ends the join phase if all Kafka members have rejoined. */
    void settle(Group group, Moment moment) {
        List<GroupMember> all = members(group).toList();
        int next = group.state().generation() + 1;
        List<GroupMember> joining =
                all.stream().filter(member -> !member.isByHttp()).toList();
        if (all.isEmpty()) {
            Group.State ended = ended(group, next, Group.Phase.EMPTY, "", "");
            put(group.with(ended.empty(moment.timeNanos())));
        } else if (joining.isEmpty()) {
            share(group, all);
            put(group.with(ended(group, next, Group.Phase.STABLE, "", "")));
        } else if (joining.stream().allMatch(member -> member.generation() == next)) {
            joining.forEach(member -> members.put(member.seen(moment.timeNanos())));
            String leader = joining.get(0).id().member();
            String protocol = Protocols.common(joining).orElseThrow();
            put(group.with(ended(group, next, Group.Phase.SYNCING, protocol, leader)));
        } else {
            put(group);
        }
    }

    private Group.State ended(Group group, int generation, Group.Phase phase, String protocol, String leader) {
        String type = leader.isEmpty() ? "" : group.state().type();
        return new Group.State(generation, phase, type, protocol, leader, Long.MAX_VALUE, topics.changes());
    }

    private void share(Group group, List<GroupMember> all) {
        Map<String, List<String>> wanted = new TreeMap<>();
        Map<String, Assignment> before = new TreeMap<>();
        Map<String, Integer> partitions = new TreeMap<>();
        for (GroupMember member : all) {
            List<String> names = Assignment.topics(member.metadata(""));
            wanted.put(member.id().member(), names);
            before.put(member.id().member(), Assignment.assigned(member.assignment()));
            TopicSizes.of(member).forEach((name, size) -> partitions.merge(name, size, Math::max));
            for (String name : names) {
                topics.topics
                        .find(new Topic.Id(group.id().tenant(), name))
                        .ifPresent(topic -> partitions.put(name, topic.terms().partitions()));
            }
        }
        Map<String, Assignment> shares = StickyAssignor.of(wanted, partitions, before);
        for (GroupMember member : all) {
            members.put(member.with(shares.get(member.id().member()).packed()));
        }
    }

    /** The progress of a group in all lanes that it has read; committed rows only. */
    public List<Progress> progressOf(Group group) {
        Id128 code = group.id().code();
        return progressByGroup.between(code.high(), code.high(), Integer.MAX_VALUE).stream()
                .filter(one -> one.id().group().equals(code))
                .toList();
    }

    /** The same of all groups. */
    public List<Progress> allProgress() {
        return progressByGroup.between(Long.MIN_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE);
    }

    /** The partitions in which a group has read; committed rows only. */
    public List<Broker.NamedPartition> lanesOf(Group group) {
        return progressOf(group).stream()
                .flatMap(one -> topics.name(one.id().lane()).stream())
                .toList();
    }

    /**
     * A group's progress within the retained messages of {@code lane}. A new group starts at the
     * oldest one.
     */
    public Progress progress(Group group, TopicPartition lane) {
        return progress.find(Progress.Id.of(group.id(), lane.id()))
                .map(known -> known.since(lane.start()))
                .orElseGet(() -> Progress.at(group.id(), lane.id(), lane.start()));
    }

    /** The committed offsets of a group in the topics of this log. */
    public List<ReaderGroups.Committed> committed(Group.Id id) {
        return lanesOf(group(id)).stream().map(lane -> committed(id, lane)).toList();
    }

    /** The committed offset of a group in a lane, -1 if it has none. */
    public ReaderGroups.Committed committed(Group.Id id, Broker.NamedPartition lane) {
        return topics.lane(id.tenant(), lane)
                .flatMap(found -> progress.find(Progress.Id.of(id, found.id())))
                .map(found -> new ReaderGroups.Committed(lane, shown(found).committed(), found.note()))
                .orElseGet(() -> new ReaderGroups.Committed(lane, -1, ""));
    }

    /**
     * Keeps the progress of a group that another log coordinates. This log does not see whether the
     * group has members, so the idle time begins when the messages that it has read have expired.
     */
    public void retain(Group.Id id, TopicPartition.Id lane, Moment moment) {
        long keepingNanos =
                topics.lane(lane).map(found -> found.keeping().nanos()).orElse(0L);
        Group group = group(id);
        Group.State later = group.state().empty(moment.timeNanos() + keepingNanos);
        if (!groups.contains(id) || later.deadlineAtNanos() > group.state().deadlineAtNanos()) {
            put(group.with(later));
        }
    }
}
