package io.windlass.features.queue.http;

import io.windlass.base.wire.Hashes;
import io.windlass.features.queue.groups.Beat;
import io.windlass.features.queue.groups.Join;
import io.windlass.features.queue.groups.NoteKeys;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.QueueCommand;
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
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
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
 *   <li>Each log with such lanes offers messages, and a {@code Lease} claims them.
 *   <li>Without messages the poll waits, and the next round begins.
 * </ol>
 */
public final class Poll {
    /** The interval at which a waiting poll checks for messages that have become visible again. */
    private static final long SLICE_NANOS = 1_000_000_000L;

    /** Ends a poll whose messages other requests keep taking first. */
    private static final int ROUNDS_MAX = 1_000;

    private final PollRequest request;
    private final Request client;
    private final PollSource source;
    private final Logs logs;
    private final int coordinator;
    private final Handout handout;
    private List<Broker.NamedPartition> own = List.of();
    private long nowNanos;
    private final long endNanos;
    private int rounds;
    private boolean hasJoined;
    private boolean hasBeaten;
    private boolean hasOffered;

    /** The refusal of new messages for lack of memory. */
    private Optional<Answer> obstacle = Optional.empty();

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

    private Poll(PollRequest request, PollSource source, Logs logs, Request client) {
        this.request = request;
        this.client = client;
        this.source = source;
        this.logs = logs;
        this.coordinator = logs.of(request.group().group());
        this.handout = new Handout(request);
        this.nowNanos = client.timeNanos();
        this.endNanos = nowNanos + request.waitNanos();
    }

    public static Plan<Topics> plan(PollRequest request, PollSource source, Spreading spread, Request client) {
        return count -> new Poll(request, source, new Logs(request.group().tenant(), count, spread), client).round();
    }

    private Step<Topics, Answer> round() {
        if (++rounds > ROUNDS_MAX || client.isAbandoned()) {
            return done();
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
        // Once only: the clock of this node may be ahead of the coordinator's.
        if (!hasBeaten && PollRequest.needsHeartbeat(member.get(), nowNanos)) {
            hasBeaten = true;
            Beat beat = new Beat(request.group(), request.member(), -1);
            return Plan.submit(Route.at(coordinator), beat)
                    .recover(Poll::unlessLate)
                    .then(this::round);
        }
        boolean isStable = standing.group.state().phase() == Group.Phase.STABLE;
        own = isStable ? lanes(member.get(), sizes) : List.of();
        Map<Integer, List<Broker.NamedPartition>> lanes = logs.split(own, lane -> lane);
        List<Integer> order = new ArrayList<>(lanes.keySet());
        // Polls begin with different logs, so that a busy one does not starve the others.
        Collections.rotate(order, (int) Hashes.mix(nowNanos));
        lanes.putIfAbsent(coordinator, List.of());
        hasOffered = false;
        handout.beginRound();
        return collect(
                new PollSource.Assignment(
                        standing.group, lanes, request.share(), nowNanos, Delivery.holderOf(request.member())),
                order.iterator());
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

    private Step<Topics, Answer> collect(PollSource.Assignment assignment, Iterator<Integer> rest) {
        if (!rest.hasNext() || handout.room() == 0) {
            return endRound(assignment);
        }
        int log = rest.next();
        return noteKeys(assignment, log)
                .recover(refusal -> noteIfFull(refusal) ? Plan.done(Plan.OK) : unlessLate(refusal))
                .then(() -> source.collect(assignment, log, handout))
                .recover(Poll::unlessLate)
                .then(() -> take(assignment, log))
                .recover(Poll::unlessLate)
                .then(taken -> client.isAbandoned() ? done() : collect(assignment, rest), this::failed);
    }

    private Step<Topics, Answer> noteKeys(PollSource.Assignment assignment, int log) {
        if (request.share() != Sharing.KEYS) {
            return Plan.done(Plan.OK);
        }
        return source.readKeys(assignment, log, handout.room()).then(windows -> {
            hasOffered |= !windows.isEmpty();
            return windows.isEmpty()
                    ? Plan.done(Plan.OK)
                    : Plan.submit(Route.at(log), new NoteKeys(request.group(), log == coordinator, windows));
        });
    }

    private Step<Topics, Answer> take(PollSource.Assignment assignment, int log) {
        Optional<QueueCommand> take = handout.take(log == coordinator ? request.member() : "", assignment);
        if (take.isEmpty() || client.isAbandoned()) {
            return Plan.done(Plan.OK);
        }
        hasOffered = true;
        return Plan.submit(Route.at(log), take.get()).transform(answer -> {
            if (noteIfFull(answer) && handout.dropNew()) {
                return take(assignment, log);
            }
            handout.settle(answer);
            return Plan.done(answer);
        });
    }

    /** A group that cannot grow still gets its open messages, since finishing them frees its memory. */
    private boolean noteIfFull(Answer answer) {
        boolean isFull = answer instanceof Unavailable why && why.reason() == Unavailable.Reason.STORAGE_FULL;
        if (isFull) {
            obstacle = Optional.of(answer);
        }
        return isFull;
    }

    private Step<Topics, Answer> endRound(PollSource.Assignment assignment) {
        if (!handout.messages().isEmpty()) {
            return done();
        }
        if (obstacle.isPresent()) {
            return Plan.refuse(obstacle.get());
        }
        if (hasOffered) {
            return round();
        }
        if (nowNanos >= endNanos) {
            return handout.isBlocked() && client.writes(5)
                    ? Plan.refuse(QueueRejection.TOO_MANY_OPEN_MESSAGES)
                    : done();
        }
        long sliceNanos = Math.min(endNanos - nowNanos, SLICE_NANOS);
        return source.await(assignment, sliceNanos).then(hasPassed -> {
            if (hasPassed) {
                nowNanos += sliceNanos;
            }
            hasBeaten = false;
            return round();
        });
    }

    /** A command that came too late is no failure. */
    private static Step<Topics, Answer> unlessLate(Answer refusal) {
        return Plan.done(refusal.isStale() ? Plan.OK : refusal);
    }

    /** After a failure the member still gets the messages that it has taken. */
    private Step<Topics, Answer> failed(Answer refusal) {
        return handout.messages().isEmpty() ? Plan.refuse(refusal) : done();
    }

    private Step<Topics, Answer> done() {
        List<Polled.Owned> assignment = own.stream()
                .map(lane -> new Polled.Owned(lane.topic(), lane.partition()))
                .toList();
        return Plan.done(Answer.done(new Polled(handout.messages(), assignment)));
    }
}
