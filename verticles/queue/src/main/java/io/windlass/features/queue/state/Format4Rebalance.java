package io.windlass.features.queue.state;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The rebalance of a group without a roster, whose row lists its members and whose sessions are logged. */
record Format4Rebalance(ConsumerGroups readers, Group before, long topicChanges, long nowNanos) implements Rebalance {
    @Override
    public void join(GroupMember member) {
        readers.members.put(member);
        List<String> ids = new ArrayList<>(before.members());
        boolean isNew = !ids.contains(member.id().member());
        if (isNew) {
            ids.add(member.id().member());
        }
        begin(before.withMembers(ids), Rebalance.reason(member, isNew));
    }

    @Override
    public void replace(String old, GroupMember member) {
        UnaryOperator<String> renamed = id -> id.equals(old) ? member.id().member() : id;
        readers.members.remove(new GroupMember.Id(before.number(), old));
        readers.members.put(member.seen(nowNanos));
        Group.State state = before.state();
        readers.put(before.withMembers(before.members().stream().map(renamed).toList())
                .with(state.with(state.type(), renamed.apply(state.leader()))));
    }

    @Override
    public void leave(List<String> gone, String why) {
        List<String> left = new ArrayList<>(before.members());
        for (String id : gone) {
            readers.members.remove(new GroupMember.Id(before.number(), id));
            left.remove(id);
        }
        begin(before.withMembers(left), why);
    }

    /** Only the leader's request is logged. */
    @Override
    public void sync(String leader, Map<String, Bytes> assignments) {
        for (GroupMember member : readers.members(before).toList()) {
            readers.members.put(member.with(assignments.getOrDefault(member.id().member(), Bytes.NONE)));
        }
        readers.put(before.with(before.state().in(Group.Phase.STABLE, Long.MAX_VALUE)));
    }

    @Override
    public void expire(List<String> late, String why) {
        leave(late, why);
    }

    private void begin(Group group, String why) {
        long patience = readers.members(group)
                .filter(member -> !member.isByHttp())
                .mapToLong(member -> member.times().rebalanceNanos())
                .max()
                .orElse(0);
        boolean isBegun = group.state().phase() == Group.Phase.JOINING;
        long deadline = isBegun ? group.state().deadlineAtNanos() : nowNanos + patience;
        Group joining = group.with(group.state().in(Group.Phase.JOINING, deadline));
        readers.put(joining.with(settle(joining)).because(nowNanos, why));
    }

    /** Ends the join phase if all Kafka members have rejoined. */
    private Group.State settle(Group group) {
        List<GroupMember> all = readers.members(group).toList();
        Group.State state = group.state();
        List<GroupMember> joining =
                all.stream().filter(member -> !member.isByHttp()).toList();
        if (all.isEmpty()) {
            return state.next(Group.Phase.EMPTY, "", "", topicChanges).empty(nowNanos);
        }
        if (joining.isEmpty()) {
            readers.share(group, all);
            return state.next(Group.Phase.STABLE, "", "", topicChanges);
        }
        if (joining.stream().anyMatch(member -> member.generation() != state.generation() + 1)) {
            return state;
        }
        joining.forEach(member -> readers.members.put(member.seen(nowNanos)));
        GroupMember leader = joining.get(0);
        String protocol = leader.protocolNames().stream()
                .filter(readers.roster(group)::isCommon)
                .findFirst()
                .orElseThrow();
        return state.next(Group.Phase.SYNCING, protocol, leader.id().member(), topicChanges);
    }
}
