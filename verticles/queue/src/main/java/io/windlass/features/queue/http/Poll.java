package io.windlass.features.queue.http;

import io.windlass.features.queue.groups.Beat;
import io.windlass.features.queue.groups.Join;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Assignment;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.GroupMember;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.Spreading;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.FindTopic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Gives messages to a member by HTTP. A round has these steps:
 *
 * <ol>
 *   <li>The coordinator tells the member's lanes, after a join or a heartbeat if one is due.
 *   <li>A {@link PollRound.Runner} waits for messages in those lanes, and leases them.
 *   <li>Without messages, the next round begins, unless the member has left.
 * </ol>
 */
public final class Poll {
    /** The interval at which a waiting poll renews its session and its lanes. */
    private static final long SLICE_NANOS = 3_000_000_000L;

    /** Ends a poll whose messages other requests keep taking first. */
    private static final int ROUNDS_MAX = 1_000;

    public final PollRequest request;
    public final Request client;
    public final int coordinator;

    private final PollRound.Runner runner;
    private final Logs logs;
    private List<Broker.NamedPartition> own = List.of();
    private long nowNanos;
    private final long endNanos;
    private int rounds;
    private boolean hasJoined;
    private boolean wasMember;

    /**
     * The group and the member, as the coordinator has them.
     *
     * @param sizes the partition counts of the subscribed topics whose home is the coordinator
     */
    private record Standing(Group group, Optional<GroupMember> member, boolean isShared, Map<String, Integer> sizes) {}

    private record FindStanding(Group.Id id, String member, List<String> topics)
            implements RowLookup<Topics, Standing> {
        @Override
        public Standing read(Topics rows, Moment now) {
            Group group = rows.readers.group(id);
            Map<String, Integer> sizes = new TreeMap<>();
            for (String name : topics) {
                rows.topics
                        .find(new Topic.Id(id.tenant(), name))
                        .filter(rows.spreads::isHome)
                        .ifPresent(topic -> sizes.put(name, topic.terms().partitions()));
            }
            return new Standing(group, rows.readers.withSession(group, member), group.isShared(rows.changes()), sizes);
        }
    }

    private Poll(PollRequest request, PollRound.Runner runner, Logs logs, Request client) {
        this.request = request;
        this.client = client;
        this.runner = runner;
        this.logs = logs;
        this.coordinator = logs.of(request.group().group());
        this.nowNanos = client.timeNanos();
        this.endNanos = nowNanos + request.waitNanos();
    }

    public static Plan<Topics> plan(PollRequest request, PollRound.Runner runner, Spreading spread, Request client) {
        return count -> new Poll(request, runner, new Logs(request.group().tenant(), count, spread), client).round();
    }

    private Step<Topics, Answer> round() {
        if (++rounds > ROUNDS_MAX || client.isAbandoned()) {
            return done(List.of());
        }
        nowNanos = Math.max(nowNanos, client.timeNanos());
        List<String> remote = request.sorted().stream()
                .filter(topic -> logs.of(topic) != coordinator)
                .toList();
        return logs.lookUp(remote, topic -> topic, topic -> new FindTopic(new Topic.Id(logs.tenant(), topic)))
                .then(this::askCoordinator);
    }

    private Step<Topics, Answer> askCoordinator(List<Optional<FindTopic.Found>> remote) {
        Map<String, Integer> sizes = new TreeMap<>();
        remote.stream()
                .flatMap(Optional::stream)
                .map(FindTopic.Found::topic)
                .forEach(topic -> sizes.put(topic.id().topic(), topic.terms().partitions()));
        return Plan.read(Route.at(coordinator), new FindStanding(request.group(), request.member(), request.sorted()))
                .then(standing -> attend(standing, sizes));
    }

    private Step<Topics, Answer> attend(Standing standing, Map<String, Integer> remote) {
        Map<String, Integer> sizes = new TreeMap<>(remote);
        sizes.putAll(standing.sizes);
        for (String topic : request.sorted()) {
            if (!sizes.containsKey(topic)) {
                return Plan.done(Answer.rejected(QueueRejection.TOPIC_NOT_FOUND, out -> out.text("topic", topic)));
            }
        }
        if ((wasMember || hasJoined) && standing.member.isEmpty()) {
            own = List.of();
            return done(List.of());
        }
        Join join = request.join(remote);
        if (hasJoined && standing.member.filter(one -> !request.isLike(one)).isPresent()) {
            return Plan.refuse(QueueRejection.MEMBER_DOUBLED);
        }
        Optional<GroupMember> member =
                standing.member.filter(one -> one.protocols().equals(join.protocols()));
        if (member.isEmpty() || !standing.isShared) {
            hasJoined = true;
            return Plan.submit(Route.at(coordinator), join).then(this::round);
        }
        boolean isStable = standing.group.state().phase() == Group.Phase.STABLE;
        own = isStable ? lanes(member.get(), sizes) : List.of();
        return renew(member.get(), nowNanos)
                .then(
                        renewed -> run(standing.group, renewed),
                        refusal -> isExpelled(refusal) ? round() : Plan.refuse(refusal));
    }

    Step<Topics, Boolean> isMember() {
        return Plan.read(Route.at(coordinator), new FindStanding(request.group(), request.member(), List.of()))
                .map(standing -> standing.member.isPresent());
    }

    private static boolean isExpelled(Answer refusal) {
        return refusal instanceof Rejected rejected && rejected.rejection() == QueueRejection.MEMBER_UNKNOWN;
    }

    /** Sends a heartbeat if one is due. */
    private Step<Topics, GroupMember> renew(GroupMember member, long timeNanos) {
        return PollRequest.needsHeartbeat(member, timeNanos)
                ? Plan.submit(Route.at(coordinator), new Beat(request.group(), request.member(), -1))
                        .map(success -> member.seen(timeNanos))
                : Plan.done(member);
    }

    private Step<Topics, Answer> run(Group group, GroupMember member) {
        wasMember = true;
        Map<Integer, List<Broker.NamedPartition>> lanes = logs.split(own, lane -> lane);
        lanes.putIfAbsent(coordinator, List.of());
        PollRound round = new PollRound(group, lanes, request.share(), nowNanos, Delivery.holderOf(request.member()));
        return runner.run(this, round, Math.max(0, Math.min(endNanos - nowNanos, SLICE_NANOS)))
                .then(ending -> endRound(ending, member));
    }

    private List<Broker.NamedPartition> lanes(GroupMember member, Map<String, Integer> sizes) {
        if (request.share() == Sharing.PARTITIONS) {
            return Assignment.assigned(member.assignment()).all();
        }
        List<Broker.NamedPartition> all = new ArrayList<>();
        sizes.forEach((topic, count) ->
                IntStream.range(0, count).forEach(partition -> all.add(new Broker.NamedPartition(topic, partition))));
        return all;
    }

    private Step<Topics, Answer> endRound(PollRound.Ending ending, GroupMember member) {
        if (!ending.messages().isEmpty() || (ending.idleNanos().isPresent() && nowNanos >= endNanos)) {
            // The wait must not count as silence.
            return renew(member, client.timeNanos()).transform(any -> done(ending.messages()));
        }
        nowNanos += ending.idleNanos().orElse(0);
        return round();
    }

    /** Whether a command was refused for lack of memory or disk. */
    public static boolean isFull(Answer answer) {
        return answer instanceof Unavailable why && why.reason() == Unavailable.Reason.STORAGE_FULL;
    }

    private Step<Topics, Answer> done(List<Polled.Given> messages) {
        List<Polled.Owned> assignment = own.stream()
                .map(lane -> new Polled.Owned(lane.topic(), lane.partition()))
                .toList();
        return Plan.done(Answer.done(new Polled(messages, assignment)));
    }
}
