package io.windlass.features.queue.state;

import io.windlass.base.wire.Id128;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Roster;
import io.windlass.features.queue.state.membership.RosterEntries;
import io.windlass.features.queue.state.membership.RosterEntry;
import io.windlass.features.queue.state.membership.Sessions;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The consumer groups, their members and their progress. */
public final class ConsumerGroups {
    static final List<RowType<?>> TABLES = List.of(Group.ROWS, GroupMember.ROWS, Progress.ROWS);

    public final Records<Group.Id, Group> groups;
    public final NameIndex<Group> groupsByName;
    public final Records<GroupMember.Id, GroupMember> members;
    public final Records<Progress.Id, Progress> progress;
    public final Spans spans;
    public final SortedRecords<Group> byNumber;
    public final SortedRecords<Group> byDeadline;
    public final SortedRecords<GroupMember> membersByEnd;
    final SortedRecords<Progress> progressByGroup;
    public final LongPolls<Integer, Group> arrivals = new LongPolls<>(Group::number);

    public final WaitingPolls polls = new WaitingPolls();

    public final RosterEntries entries;
    public final LongPolls<Id128, RosterEntry> entryChanges = new LongPolls<>(RosterEntry::id);

    private Sessions sessions = new Sessions();
    private final Topics topics;

    ConsumerGroups(TableSource source, Topics topics) {
        this.topics = topics;
        this.groups = Group.ROWS.in(source);
        this.groupsByName =
                groups.namedBy(row -> row.id().tenant(), row -> row.id().group());
        this.members = GroupMember.ROWS.in(source);
        this.progress = Progress.ROWS.in(source);
        this.spans = new Spans(source, progress, topics);
        this.byNumber = groups.sortedBy(Group::number);
        this.byDeadline = groups.sortedBy(group -> group.state().deadlineAtNanos());
        this.membersByEnd = members.sortedBy(GroupMember::endsAtNanos);
        this.progressByGroup = progress.sortedBy(one -> one.id().group().high());
        this.entries = new RosterEntries(RosterEntry.ROWS.in(source));
        entries.rows().follow(sessions);
        entries.rows().follow(entryChanges);
        groups.follow(arrivals);
        progress.follow(polls.ofProgress());
    }

    /** The group with this name, or a new one that is not stored yet. */
    public Group group(Group.Id id) {
        return groups.find(id)
                .orElseGet(() -> new Group(
                        id, topics.next(Counter.GROUPS), Group.State.NEW, List.of(), List.of(), Optional.empty()));
    }

    public Sessions sessions() {
        return sessions;
    }

    /** Shares the sessions: commands on these decided rows renew them, and the timer reads the committed rows. */
    public void useSessionsOf(ConsumerGroups committed) {
        sessions = committed.sessions;
    }

    /** Renews the session of a member, if its group has a roster. It changes no row, so a decision may call it. */
    public void renew(Group group, String member, Moment moment) {
        entries.find(group, member).ifPresent(entry -> sessions.renew(entry.id(), moment.timeNanos()));
    }

    /** A member with the end of its session, as far as this replica has heard. */
    public Optional<GroupMember> withSession(Group group, String id) {
        Optional<Long> end = entries.find(group, id).map(sessions::endsAtNanos);
        return member(group, id).map(member -> end.map(member::endingAt).orElse(member));
    }

    /** The roster of a group, or for one of format 4 the sums over its members. */
    public Roster roster(Group group) {
        Roster roster = group.roster().orElseGet(() -> Roster.empty(group.predatesFormat5()));
        for (String id : group.members()) {
            roster = roster.counting(member(group, id).orElseThrow(), 1);
        }
        return roster;
    }

    public void put(Group group) {
        topics.used(Counter.GROUPS, group.number());
        groups.put(group);
    }

    public Optional<GroupMember> member(Group group, String id) {
        return members.find(new GroupMember.Id(group.number(), id));
    }

    public boolean isMember(Group group, String id) {
        return members.contains(new GroupMember.Id(group.number(), id));
    }

    public Stream<GroupMember> members(Group group) {
        return Stream.concat(
                        group.members().stream(), entries.all(group).stream().map(RosterEntry::member))
                .flatMap(id -> member(group, id).stream());
    }

    /** The other member that has the {@code group.instance.id} of the member {@code id}. */
    public Optional<GroupMember> twin(Group group, String id) {
        Optional<String> instance = ReaderGroups.instance(id);
        return Stream.concat(group.members().stream(), entries.ofInstance(group, id).map(RosterEntry::member).stream())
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

    public Rebalance rebalance(Group group, Moment moment) {
        return group.roster().isPresent()
                ? new RosterRebalance(topics, group, moment)
                : new Format4Rebalance(this, group, topics.changes(), moment.timeNanos());
    }

    /** Removes a progress, which must exist, with its open messages. */
    public void forget(Progress.Id id) {
        topics.deliveries.open.reset(id, 0);
        topics.deliveries.open.forget(id);
        spans.forget(id);
    }

    /** Stores a progress whose offset was set. */
    public void reset(Progress changed) {
        topics.deliveries.open.reset(changed.id(), changed.next());
        spans.reset(changed);
    }

    /** Returns a copy whose committed offset is not beyond any open message or backlog. */
    Progress shown(Progress of, TopicPartition lane) {
        return spans.shown(of)
                .committedUpTo(topics.deliveries.open.lane(of.id()).commitLimit(lane.start()));
    }

    /** Divides the partitions of their topics among members by HTTP. */
    void share(Group group, List<GroupMember> all) {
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
    public Progress progress(Group.Id group, TopicPartition lane) {
        return progress.find(Progress.Id.of(group, lane.id()))
                .map(known -> known.since(lane.start()))
                .orElseGet(() -> Progress.at(group, lane.id(), lane.start()));
    }

    /** The committed offsets of a group in the topics of this log. */
    public List<ReaderGroups.Committed> committed(Group.Id id) {
        return lanesOf(group(id)).stream().map(lane -> committed(id, lane)).toList();
    }

    /** The committed offset of a group in a lane, -1 if it has none. */
    public ReaderGroups.Committed committed(Group.Id id, Broker.NamedPartition lane) {
        return topics.lane(id.tenant(), lane)
                .flatMap(found -> progress.find(Progress.Id.of(id, found.id())).map(stored -> shown(stored, found)))
                .map(found -> new ReaderGroups.Committed(lane, found.committed(), found.note()))
                .orElseGet(() -> new ReaderGroups.Committed(lane, -1, ""));
    }

    /**
     * Keeps the progress of a group that another log coordinates. This log does not see whether the
     * group has members, and asks the coordinator at the deadline.
     */
    public void retain(Group.Id id, TopicPartition.Id lane, Moment moment) {
        long keepingNanos = topics.deliveries.retentionNanos(lane);
        Group group = group(id);
        Group.State later = group.state().empty(moment.timeNanos() + keepingNanos);
        if (!groups.contains(id) || later.deadlineAtNanos() > group.state().deadlineAtNanos()) {
            put(group.with(later));
        }
    }
}
