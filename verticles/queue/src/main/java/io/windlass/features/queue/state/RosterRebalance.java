package io.windlass.features.queue.state;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Roster;
import io.windlass.features.queue.state.membership.RosterEntry;
import io.windlass.features.queue.state.membership.RosterEntry.Status;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.kernel.rule.Moment;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rebalance by the rules of Kafka's coordinator. Only the start and the end of a phase read all members. */
public final class RosterRebalance implements Rebalance {
    /** A larger group of HTTP members is assigned by the leader's timer, once for all who came or went meanwhile. */
    private static final int ASSIGNED_AT_ONCE_MAX = 200;

    private final ConsumerGroups readers;
    private final long topicChanges;
    private final long nowNanos;
    private Group group;

    public RosterRebalance(Topics state, Group group, Moment moment) {
        this.readers = state.readers;
        this.topicChanges = state.changes();
        this.nowNanos = moment.timeNanos();
        this.group = group;
    }

    /** Gives the group its roster, in any phase. */
    public void open() {
        List<GroupMember> listed = readers.members(group).toList();
        group = group.with(Roster.empty(group.predatesFormat5()));
        listed.forEach(member -> put(member, statusOfListed(member)));
        if (listed.isEmpty()) {
            group = group.with(group.state().empty(nowNanos));
        } else if (!isIn(Group.Phase.STABLE)) {
            begin(group.state().phase());
        }
        readers.put(group);
    }

    private Status statusOfListed(GroupMember member) {
        if (isIn(Group.Phase.SYNCING)) {
            return isLeader(member.id().member()) ? Status.UNSYNCED : Status.SYNCING;
        }
        return member.generation() > group.state().generation() ? Status.JOINED : Status.ACTIVE;
    }

    /** Keeps an id for one session. A join phase waits for its client. */
    public void reserve(String member, GroupMember.Times times) {
        readers.put(readers.entries.put(group, member, Status.RESERVED, times, nowNanos));
    }

    @Override
    public void join(GroupMember member) {
        String id = member.id().member();
        String old = member.isByHttp()
                ? id
                : readers.twin(group, id).map(one -> one.id().member()).orElse(id);
        boolean isNew = !removeRow(old);
        passLead(old, id);
        put(member, Status.JOINED);
        if (roster().sharing() != Sharing.PARTITIONS) {
            readers.share(group, List.of(readers.members.get(member.id())));
        } else if (member.isByHttp() && group.size() > ASSIGNED_AT_ONCE_MAX) {
            // It may no longer subscribe to the topics of its partitions.
            readers.members.put(readers.members.get(member.id()).with(Bytes.NONE));
        }
        rebalance(Rebalance.reason(member, isNew));
        settle();
    }

    @Override
    public void replace(String old, GroupMember member) {
        removeRow(old);
        passLead(old, member.id().member());
        put(member, Status.ACTIVE);
        settle();
    }

    @Override
    public void leave(List<String> gone, String why) {
        remove(gone, why);
        settle();
    }

    /** The assignments were stored by events of their own. */
    @Override
    public void sync(String member, Map<String, Bytes> none) {
        if (isIn(Group.Phase.SYNCING) && isLeader(member)) {
            answerSyncing();
            group = group.with(
                    group.state().in(Group.Phase.STABLE, group.state().deadlineAtNanos()));
        }
        mark(
                readers.entries.find(group, member).orElseThrow(),
                isIn(Group.Phase.SYNCING) ? Status.SYNCING : Status.ACTIVE);
        settle();
    }

    @Override
    public void expire(List<String> late, String why) {
        boolean wasJoining = isIn(Group.Phase.JOINING);
        remove(late, why);
        if (counts().kafka() == 0) {
            if (late.isEmpty()) {
                assignWithoutLeader();
            }
        } else if (wasJoining && counts().joined() > 0) {
            beginGeneration();
        } else if (wasJoining) {
            // Only absent static members are left. They stay until their sessions end.
            begin(Group.Phase.JOINING);
        }
        settle();
    }

    private void remove(List<String> gone, String why) {
        int before = group.size();
        for (String id : gone) {
            removeRow(id);
            group = readers.entries.remove(group, id);
        }
        if (group.size() < before) {
            rebalance(why);
        }
    }

    private void rebalance(String why) {
        group = group.because(nowNanos, why);
        if (counts().kafka() > 0) {
            if (!isIn(Group.Phase.JOINING)) {
                answerSyncing();
                begin(Group.Phase.JOINING);
            }
        } else if (group.size() > ASSIGNED_AT_ONCE_MAX) {
            Group.State state = group.state().next(Group.Phase.STABLE, "", "", topicChanges);
            group = group.with(state.in(Group.Phase.STABLE, nowNanos));
        } else {
            assignWithoutLeader();
        }
    }

    /** Ends a phase that waits for nobody, and stores the group. */
    private void settle() {
        if (isIn(Group.Phase.JOINING) && counts().joined() == counts().kafka() && counts().reserved() == 0) {
            beginGeneration();
        } else if (isIn(Group.Phase.STABLE) && counts().kafka() > 0 && counts().unsynced() == 0) {
            group = group.with(group.state().in(Group.Phase.STABLE, Long.MAX_VALUE));
        }
        readers.put(group);
    }

    private void assignWithoutLeader() {
        if (roster().sharing() == Sharing.PARTITIONS) {
            readers.share(group, readers.members(group).toList());
        }
        Group.State next = group.state().next(Group.Phase.STABLE, "", "", topicChanges);
        group = group.with(group.size() == 0 ? next.empty(nowNanos) : next);
    }

    /** Absent static members belong to the generation too, but cannot lead it. */
    private void beginGeneration() {
        List<RosterEntry> entries = kafkaEntries();
        List<String> joined = entries.stream()
                .filter(RosterEntry::isWaiting)
                .map(RosterEntry::member)
                .toList();
        String leader = joined.stream().filter(this::isLeader).findFirst().orElse(joined.get(0));
        group = group.with(group.state().next(Group.Phase.SYNCING, vote(), leader, topicChanges));
        readers.members(group).forEach(member -> readers.members.put(member.with(Bytes.NONE)));
        entries.forEach(entry -> mark(entry, Status.UNSYNCED));
        begin(Group.Phase.SYNCING);
    }

    /** Each member votes for the first of its strategies that all know. The oldest member breaks a tie. */
    private String vote() {
        Map<String, Integer> votes = new LinkedHashMap<>();
        readers.members(group)
                .filter(member -> !member.isByHttp())
                .flatMap(member -> member.protocolNames().stream()
                        .filter(roster()::isCommon)
                        .limit(1))
                .forEach(name -> votes.merge(name, 1, Integer::sum));
        return Collections.max(votes.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /** A phase lasts as long as the most patient member allows. */
    private void begin(Group.Phase phase) {
        long nanos = kafkaEntries().stream()
                .mapToLong(entry -> entry.times().rebalanceNanos())
                .max()
                .orElseThrow();
        group = group.with(roster().withRebalanceNanos(nanos))
                .with(group.state().in(phase, nowNanos + nanos));
    }

    private void answerSyncing() {
        kafkaEntries().stream()
                .filter(entry -> entry.status() == Status.SYNCING)
                .forEach(entry -> mark(entry, Status.ACTIVE));
    }

    private void put(GroupMember member, Status ofKafka) {
        readers.members.put(member.endingAt(Long.MAX_VALUE));
        Status status = member.isByHttp() ? Status.POLLING : ofKafka;
        group = group.with(roster().counting(member, 1));
        group = readers.entries.put(group, member.id().member(), status, member.times(), nowNanos);
    }

    /** Removes the row of a member, but not its entry. Returns whether it had one. */
    private boolean removeRow(String id) {
        Optional<GroupMember> found = readers.member(group, id);
        found.ifPresent(member -> {
            readers.members.remove(member.id());
            group = group.with(roster().counting(member, -1));
        });
        return found.isPresent();
    }

    private void passLead(String old, String successor) {
        if (isLeader(old)) {
            group = group.with(group.state().with(group.state().type(), successor));
        }
    }

    private void mark(RosterEntry entry, Status status) {
        group = readers.entries.put(group, entry.member(), status, entry.times(), nowNanos);
    }

    private List<RosterEntry> kafkaEntries() {
        return readers.entries.all(group).stream()
                .filter(RosterEntry::isKafkaMember)
                .toList();
    }

    private boolean isLeader(String member) {
        return group.state().leader().equals(member);
    }

    private boolean isIn(Group.Phase phase) {
        return group.state().phase() == phase;
    }

    private Roster roster() {
        return group.roster().orElseThrow();
    }

    private Roster.Counts counts() {
        return roster().counts();
    }
}
