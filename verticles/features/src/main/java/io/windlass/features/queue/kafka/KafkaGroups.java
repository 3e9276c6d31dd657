package io.windlass.features.queue.kafka;

import io.windlass.features.queue.batch.Bytes;
import io.windlass.features.queue.groups.Assign;
import io.windlass.features.queue.groups.Beat;
import io.windlass.features.queue.groups.GroupPlans;
import io.windlass.features.queue.groups.Join;
import io.windlass.features.queue.groups.Leave;
import io.windlass.features.queue.groups.SetOffsets;
import io.windlass.features.queue.state.Assignment;
import io.windlass.features.queue.state.ConsumerGroups;
import io.windlass.features.queue.state.Group;
import io.windlass.features.queue.state.GroupMember;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.ReaderGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Consumer groups as Kafka's clients see them. */
public abstract class KafkaGroups implements ReaderGroups<Topics> {
    private static final Answer DONE = Answer.done(out -> {});
    private static final long NANOS_PER_MILLI = 1_000_000;

    @Override
    public Verb.Intent<Topics> join(Joining joining) {
        MemberId member = joining.member();
        return new Verb.Intent<>(
                coordinator(member.group()),
                new Join(
                        id(member.group()),
                        member.id(),
                        joining.isNew(),
                        joining.client(),
                        new GroupMember.Times(
                                joining.sessionMillis() * NANOS_PER_MILLI,
                                joining.rebalanceMillis() * NANOS_PER_MILLI),
                        joining.type(),
                        joining.protocols().stream()
                                .map(
                                        one ->
                                                new GroupMember.Protocol(
                                                        one.name(), Bytes.of(one.metadata())))
                                .toList()));
    }

    @Override
    public Verb.Inquiry<Topics> joined(
            MemberId member, long waitNanos, Consumer<GroupState> receiver) {
        // If another rebalance has started meanwhile, reply with the completed generation anyway:
        // the member cannot learn that it must rejoin while it is still waiting.
        return awaiting(
                member,
                (group, own) -> own.generation() <= group.state().generation(),
                waitNanos,
                receiver);
    }

    @Override
    public Verb.Inquiry<Topics> assigned(
            MemberId member, long waitNanos, Consumer<GroupState> receiver) {
        return awaiting(
                member,
                (group, own) -> group.state().phase() != Group.Phase.SYNCING,
                waitNanos,
                receiver);
    }

    /** Waits up to {@code waitNanos} until {@code isReady} holds for the group and the member. */
    private static Verb.Inquiry<Topics> awaiting(
            MemberId member,
            BiPredicate<Group, GroupMember> isReady,
            long waitNanos,
            Consumer<GroupState> receiver) {
        Question<Topics> question =
                (committed, now) -> {
                    Group group = committed.readers.group(id(member.group()));
                    Optional<GroupMember> own = committed.readers.member(group, member.id());
                    if (own.isEmpty()) {
                        return new Finding.Found<>(Answer.rejected(QueueRejection.MEMBER_UNKNOWN));
                    }
                    receiver.accept(state(committed.readers, group));
                    return isReady.test(group, own.get())
                            ? new Finding.Found<>(DONE)
                            : new Finding.Awaited<>(
                                    committed.readers.arrivals.in(List.of(group.number())),
                                    waitNanos,
                                    Answer.rejected(QueueRejection.GROUP_REBALANCING));
                };
        return new Verb.Inquiry<>(coordinator(member.group()), question);
    }

    private static GroupState state(ConsumerGroups readers, Group group) {
        String protocol = group.state().protocol();
        return new GroupState(
                group.id().group(),
                group.state().phase().told(),
                group.state().generation(),
                group.state().type().isEmpty() ? CONSUMER : group.state().type(),
                protocol,
                group.state().leader(),
                readers.members(group)
                        .map(
                                one ->
                                        new MemberState(
                                                one.id().member(),
                                                one.client(),
                                                one.metadata(protocol).buffer().duplicate(),
                                                told(one).buffer().duplicate()))
                        .toList());
    }

    /** The assignment of a member in the form of Kafka's consumers. */
    private static Bytes told(GroupMember member) {
        return member.isByHttp()
                ? Assignment.assigned(member.assignment()).assignment()
                : member.assignment();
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
        return new Verb.Intent<>(
                coordinator(member.group()),
                new Beat(id(member.group()), member.id(), member.generation()));
    }

    @Override
    public Verb.Intent<Topics> leave(GroupId group, List<String> members) {
        return new Verb.Intent<>(coordinator(group), new Leave(id(group), members, false));
    }

    @Override
    public Plan<Topics> commit(MemberId member, List<Committed> offsets) {
        List<SetOffsets.Offset> all = new ArrayList<>();
        for (Committed one : offsets) {
            all.add(
                    new SetOffsets.Offset(
                            one.lane().topic(), one.lane().partition(), one.offset(), one.note()));
        }
        Group.Id group = id(member.group());
        return GroupPlans.commit(
                member.generation() < 0
                        ? SetOffsets.byOutsider(group, all)
                        : new SetOffsets(group, member.id(), member.generation(), all));
    }

    @Override
    public Plan<Topics> committed(
            GroupId group, List<Broker.NamedPartition> lanes, Consumer<List<Committed>> receiver) {
        return count -> {
            Logs logs = new Logs(group.tenant(), count);
            if (lanes.isEmpty()) {
                return logs.readAll(
                        rows -> rows.readers.committed(id(group)),
                        found ->
                                Logs.tell(receiver, found.stream().flatMap(List::stream).toList()));
            }
            return logs.lookUp(
                    lanes,
                    Broker.NamedPartition::topic,
                    (rows, lane) -> rows.readers.committed(id(group), lane),
                    found -> Logs.tell(receiver, found));
        };
    }

    @Override
    public Plan<Topics> groups(
            int tenant, List<String> names, Consumer<List<GroupState>> receiver) {
        if (names.isEmpty()) {
            return count -> allGroups(new Logs(tenant, count), receiver);
        }
        BiFunction<Topics, String, Optional<GroupState>> find =
                (rows, name) ->
                        rows.readers
                                .groups
                                .find(new Group.Id(tenant, name))
                                .map(group -> state(rows.readers, group));
        return count ->
                new Logs(tenant, count)
                        .lookUp(
                                names,
                                name -> name,
                                find,
                                found ->
                                        Logs.tell(
                                                receiver,
                                                found.stream().flatMap(Optional::stream).toList()));
    }

    /** A log also has rows of groups that only read its topics; those are left out. */
    private static Plan.Step<Topics> allGroups(Logs logs, Consumer<List<GroupState>> receiver) {
        return logs.readAll(
                rows ->
                        rows
                                .readers
                                .byNumber
                                .between(0, Integer.MAX_VALUE, Integer.MAX_VALUE)
                                .stream()
                                .filter(group -> group.id().tenant() == logs.tenant())
                                .map(group -> state(rows.readers, group))
                                .toList(),
                found -> {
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
        return GroupPlans.remove(id(group));
    }

    private static Route coordinator(GroupId group) {
        return Route.of(group.tenant(), group.group());
    }

    private static Group.Id id(GroupId group) {
        return new Group.Id(group.tenant(), group.group());
    }
}
