package io.windlass.features.queue.kafka;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.groups.Assign;
import io.windlass.features.queue.groups.Beat;
import io.windlass.features.queue.groups.GroupPlans;
import io.windlass.features.queue.groups.Join;
import io.windlass.features.queue.groups.Leave;
import io.windlass.features.queue.groups.ReserveMemberId;
import io.windlass.features.queue.groups.SetOffsets;
import io.windlass.features.queue.http.GroupState;
import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Roster;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Consumer groups as Kafka's clients see them. */
public abstract class KafkaGroups implements ReaderGroups<Topics> {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** After an hour a waiting member is told to join again. */
    private static final long WAIT_NANOS_MAX = 3_600_000 * NANOS_PER_MILLI;

    final SharedTable.Source tables;
    private final Spreading spreading;

    KafkaGroups(SharedTable.Source tables, Spreading spreading) {
        this.spreading = spreading;
        this.tables = tables;
    }

    final Spreading spread() {
        return spreading.in(tables);
    }

    @Override
    public Verb.Intent<Topics> reserve(Joining joining) {
        return new Verb.Intent<>(coordinator(joining.member().group()), ReserveMemberId.of(command(joining)));
    }

    @Override
    public Verb.Intent<Topics> join(Joining joining) {
        return new Verb.Intent<>(coordinator(joining.member().group()), command(joining));
    }

    private static Join command(Joining joining) {
        MemberId member = joining.member();
        return new Join(
                id(member.group()),
                member.id(),
                joining.isNew(),
                joining.client(),
                new GroupMember.Times(
                        joining.sessionMillis() * NANOS_PER_MILLI, joining.rebalanceMillis() * NANOS_PER_MILLI),
                joining.type(),
                joining.protocols().stream()
                        .map(one -> new GroupMember.Protocol(one.name(), Bytes.of(one.metadata())))
                        .toList());
    }

    @Override
    public Verb.Inquiry<Topics> joined(MemberId member, long waitNanos, Consumer<GroupState> receiver) {
        return new Verb.Inquiry<>(coordinator(member.group()), new Await(member, true, waitNanos).into(receiver));
    }

    @Override
    public Verb.Inquiry<Topics> assigned(MemberId member, long waitNanos, Consumer<GroupState> receiver) {
        return new Verb.Inquiry<>(coordinator(member.group()), new Await(member, false, waitNanos).into(receiver));
    }

    /** Waits for the end of the join phase, or else for the assignment: the phase's time plus {@code waitNanos}. */
    private record Await(MemberId member, boolean isJoining, long waitNanos) implements Lookup<Topics, GroupState> {
        @Override
        public boolean mayWait() {
            return true;
        }

        @Override
        public Finding<Topics> ask(Topics committed, Moment now, Consumer<GroupState> found) {
            Group group = committed.readers.group(id(member.group()));
            Optional<GroupMember> own = committed.readers.member(group, member.id());
            if (own.isEmpty()) {
                return new Finding.Found<>(Answer.rejected(committed.readers.stranger(group, member.id())));
            }
            // If another rebalance has started meanwhile, reply with the completed generation
            // anyway: the member cannot learn that it must rejoin while it is still waiting.
            boolean isReady = isJoining
                    ? own.get().generation() <= group.state().generation()
                    : group.state().phase() != Group.Phase.SYNCING
                            || group.state().generation() != member.generation();
            if (isReady) {
                boolean assigns = isJoining && group.state().leader().equals(member.id());
                return Lookup.done(found, state(group, assigns ? toAssign(committed.readers, group) : own.stream()));
            }
            // Each join changes the group's row, and must not wake all who have joined before.
            Finding.News news = committed
                    .readers
                    .entries
                    .find(group, member.id())
                    .map(entry -> committed.readers.entryChanges.in(List.of(entry.id())))
                    .orElseGet(() -> committed.readers.arrivals.in(List.of(group.number())));
            long nanos = waitNanos + group.roster().map(Roster::rebalanceNanos).orElse(0L);
            return new Finding.Awaited<>(
                    news, Math.min(nanos, WAIT_NANOS_MAX), Answer.rejected(QueueRejection.GROUP_REBALANCING));
        }
    }

    /** Leaves out a member that has come since the generation began, and has no subscription for its strategy. */
    private static Stream<GroupMember> toAssign(ConsumerGroups readers, Group group) {
        return readers.members(group)
                .filter(one -> one.isByHttp()
                        || one.protocolNames().contains(group.state().protocol()));
    }

    private static GroupState state(Group group, Stream<GroupMember> members) {
        String protocol = group.state().protocol();
        return new GroupState(
                group.id().group(),
                group.state().phase().told(),
                group.state().generation(),
                group.state().type().isEmpty() ? CONSUMER : group.state().type(),
                protocol,
                group.state().leader(),
                members.map(one -> new MemberState(
                                one.id().member(),
                                one.client(),
                                one.metadata(protocol).buffer().duplicate(),
                                told(one).buffer().duplicate()))
                        .toList());
    }

    /** The assignment of a member in the form of Kafka's consumers. */
    private static Bytes told(GroupMember member) {
        return member.isByHttp() ? Assignment.assigned(member.assignment()).assignment() : member.assignment();
    }

    @Override
    public Verb.Intent<Topics> assign(MemberId leader, List<MemberState> assignments) {
        return new Verb.Intent<>(
                coordinator(leader.group()),
                new Assign(
                        id(leader.group()),
                        leader.id(),
                        leader.generation(),
                        assignments.stream()
                                .map(one -> new Assign.Share(one.id(), Bytes.of(one.assignment())))
                                .toList()));
    }

    @Override
    public Verb.Intent<Topics> beat(MemberId member) {
        // Only members by HTTP may go without a generation.
        int generation = member.generation() < 0 ? Integer.MAX_VALUE : member.generation();
        return new Verb.Intent<>(coordinator(member.group()), new Beat(id(member.group()), member.id(), generation));
    }

    @Override
    public Verb.Intent<Topics> leave(GroupId group, List<String> members) {
        return new Verb.Intent<>(coordinator(group), new Leave(id(group), members, false));
    }

    @Override
    public Plan<Topics> commit(MemberId member, List<Committed> offsets, Consumer<List<Refusal>> refusals) {
        if (member.id().isEmpty() && member.generation() >= 0) {
            // An expelled consumer commits like this; after a restore, with the offsets of lost messages.
            return count -> Plan.done(Answer.rejected(QueueRejection.MEMBER_UNKNOWN));
        }
        List<SetOffsets.Offset> all =
                offsets.stream().map(SetOffsets.Offset::of).toList();
        Group.Id group = id(member.group());
        return GroupPlans.commitEach(
                member.generation() < 0
                        ? SetOffsets.byOutsider(group, all)
                        : new SetOffsets(group, member.id(), member.generation(), all),
                spread(),
                refusals);
    }

    @Override
    public Plan<Topics> forget(GroupId group, List<Broker.NamedPartition> lanes, Consumer<List<Refusal>> refusals) {
        return count -> {
            Logs logs = new Logs(group.tenant(), count, spread());
            return Plan.read(coordinator(group), new FindGroup(id(group)))
                    .then(found -> found.map(state -> forget(logs, state, lanes, refusals))
                            .orElseGet(() -> Plan.refuse(QueueRejection.GROUP_NOT_FOUND)));
        };
    }

    private static Step<Topics, Answer> forget(
            Logs logs, GroupState group, List<Broker.NamedPartition> lanes, Consumer<List<Refusal>> refusals) {
        if (!group.members().isEmpty() && !group.type().equals(CONSUMER)) {
            return Plan.refuse(QueueRejection.GROUP_HAS_MEMBERS);
        }
        Set<String> read = group.members().stream()
                .flatMap(one -> Assignment.topics(Bytes.of(one.metadata())).stream())
                .collect(Collectors.toSet());
        // A subscription is unknown until the group has chosen its protocol.
        boolean isUnknown =
                group.members().stream().anyMatch(one -> !one.metadata().hasRemaining());
        Map<Boolean, List<Broker.NamedPartition>> byUse =
                lanes.stream().collect(Collectors.partitioningBy(lane -> isUnknown || read.contains(lane.topic())));
        Stream<Refusal> used =
                byUse.get(true).stream().map(lane -> new Refusal(lane, QueueRejection.GROUP_SUBSCRIBED.code()));
        return GroupPlans.forget(
                logs,
                new Group.Id(logs.tenant(), group.name()),
                byUse.get(false),
                missing -> refusals.accept(Stream.concat(used, missing.stream()).toList()));
    }

    @Override
    public Plan<Topics> committed(
            GroupId group, List<Broker.NamedPartition> lanes, Consumer<List<Committed>> receiver) {
        return count -> {
            Logs logs = new Logs(group.tenant(), count, spread());
            if (lanes.isEmpty()) {
                return logs.readAll(new GroupPlans.AllCommitted(id(group)))
                        .then(found -> Logs.tell(
                                receiver, found.stream().flatMap(List::stream).toList()));
            }
            return logs.lookUpLanes(lanes, lane -> lane, lane -> new FindCommitted(id(group), lane))
                    .then(found -> Logs.tell(receiver, found));
        };
    }

    @Override
    public Plan<Topics> groups(int tenant, List<String> names, Consumer<List<GroupState>> receiver) {
        if (names.isEmpty()) {
            return count -> allGroups(new Logs(tenant, count, spread()), receiver);
        }

        return count -> new Logs(tenant, count, spread())
                .lookUp(names, name -> name, name -> new FindGroup(new Group.Id(tenant, name)))
                .then(found -> Logs.tell(
                        receiver, found.stream().flatMap(Optional::stream).toList()));
    }

    private record FindCommitted(Group.Id group, Broker.NamedPartition lane) implements RowLookup<Topics, Committed> {
        @Override
        public Committed read(Topics rows, Moment now) {
            return rows.readers.committed(group, lane);
        }
    }

    private record FindGroup(Group.Id id) implements RowLookup<Topics, Optional<GroupState>> {
        @Override
        public Optional<GroupState> read(Topics rows, Moment now) {
            return rows.readers.groups.find(id).map(group -> state(group, rows.readers.members(group)));
        }
    }

    private record AllGroups(int tenant) implements RowLookup<Topics, List<GroupState>> {
        @Override
        public List<GroupState> read(Topics rows, Moment now) {
            return rows.readers.byNumber.between(0, Integer.MAX_VALUE, Integer.MAX_VALUE).stream()
                    .filter(group -> group.id().tenant() == tenant)
                    .map(group -> state(group, Stream.empty()))
                    .toList();
        }
    }

    /** A log also has rows of groups that only read its topics; those are left out. */
    private static Step<Topics, Answer> allGroups(Logs logs, Consumer<List<GroupState>> receiver) {
        return logs.readAll(new AllGroups(logs.tenant())).then(found -> {
            List<GroupState> all = new ArrayList<>();
            for (int log = 0; log < found.size(); log++) {
                for (GroupState group : found.get(log)) {
                    if (logs.of(group.name()) == log) {
                        all.add(group);
                    }
                }
            }
            return Logs.tell(receiver, all);
        });
    }

    @Override
    public Plan<Topics> removeGroup(GroupId group) {
        return GroupPlans.remove(id(group), spreading);
    }

    private static Route coordinator(GroupId group) {
        return Route.of(group.tenant(), group.group());
    }

    private static Group.Id id(GroupId group) {
        return new Group.Id(group.tenant(), group.group());
    }
}
