package io.windlass.features.queue.external;

import io.windlass.features.queue.groups.GroupPlans;
import io.windlass.features.queue.groups.SetOffsets;
import io.windlass.features.queue.http.ClaimRound;
import io.windlass.features.queue.http.GroupEndpoints;
import io.windlass.features.queue.http.GroupState;
import io.windlass.features.queue.http.LogStore;
import io.windlass.features.queue.http.Poll;
import io.windlass.features.queue.http.PollRequest;
import io.windlass.features.queue.http.PollRound;
import io.windlass.features.queue.http.ShowGroup;
import io.windlass.features.queue.state.BoundReceipt;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Broker.NamedPartition;
import io.windlass.kernel.spi.queue.RemoteBroker.Session;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Consumer groups by HTTP over topics in Kafka. Members, receipts and dead letters are in the logs,
 * so any node serves any member. Committed offsets are copied to Kafka.
 */
record RemoteGroups(Remote remote, Logs logs) {
    Step<Topics, Answer> poll(PollRequest request, Request client, Unpacker unpacker, Optional<Boolean> pollsAhead) {
        PollRound.Runner rounds = ClaimRound.over(new RemoteStore(remote, new LogStore(unpacker)), pollsAhead);
        Plan<Topics> poll = Poll.plan(request, rounds, logs.spread(), client);
        List<String> topics = request.sorted();
        return new RemoteTopics(remote, logs)
                .refresh(topics)
                .then(() -> exported(poll, request.group(), request.autoAck() ? topics : List.of()));
    }

    Step<Topics, Answer> settle(GroupEndpoints.Settlement all) {
        return exported(
                all.plan(logs.spread()),
                all.group(),
                all.receipts().stream()
                        .flatMap(words -> BoundReceipt.of(words).stream())
                        .map(one -> one.receipt().topic())
                        .toList());
    }

    Step<Topics, Answer> seek(SetOffsets all) {
        List<String> topics =
                all.offsets().stream().map(SetOffsets.Offset::topic).distinct().toList();
        Step<Topics, Answer> seek = remote.call(kafka -> resolved(kafka, all)
                .then(sound -> exported(GroupPlans.commit(sound, logs.spread()), all.group(), topics)));
        return new RemoteTopics(remote, logs).refresh(topics).then(() -> seek);
    }

    private static Step<Topics, SetOffsets> resolved(Session kafka, SetOffsets all) {
        var ends = Remote.ends(
                kafka, all.offsets().stream().map(SetOffsets.Offset::lane).toList());
        var starts = kafka.offsets(List.copyOf(ends.keySet()), Broker.EARLIEST);
        List<SetOffsets.Offset> offsets = new ArrayList<>();
        for (SetOffsets.Offset one : all.offsets()) {
            offsets.add(one.within(starts.getOrDefault(one.lane(), 0L), ends.getOrDefault(one.lane(), 0L)));
        }
        return GroupPlans.checkEnds(all, ends).map(sound -> SetOffsets.byOutsider(all.group(), offsets));
    }

    Step<Topics, Answer> show(Group.Id id) {
        return new ShowGroup(id).read(logs.count()).then(state -> remote.call(kafka -> withEnds(kafka, state)));
    }

    private static Step<Topics, Answer> withEnds(Session kafka, GroupState state) {
        var ends = Remote.ends(
                kafka, state.partitions().stream().map(GroupState.Share::lane).toList());
        List<GroupState.Share> shares = new ArrayList<>();
        for (GroupState.Share one : state.partitions()) {
            if (ends.containsKey(one.lane())) {
                shares.add(one.until(ends.get(one.lane())));
            }
        }
        return Remote.done(new GroupState(state.members(), shares, state.rebalances()));
    }

    /** Runs a plan, then copies the group's offsets in some topics to Kafka. */
    private Step<Topics, Answer> exported(Plan<Topics> plan, Group.Id group, List<String> topics) {
        // The plan has taken effect, so a failed copy must not change its answer.
        return plan.begin(logs.count())
                .then(answer -> topics.isEmpty()
                        ? Plan.done(answer)
                        : export(group, Set.copyOf(topics)).transform(copied -> Plan.done(answer)));
    }

    private Step<Topics, Answer> export(Group.Id group, Set<String> topics) {
        return logs.readAll(new GroupPlans.AllCommitted(group)).then(found -> {
            Map<NamedPartition, Long> offsets = new HashMap<>();
            found.stream()
                    .flatMap(List::stream)
                    .filter(one -> topics.contains(one.lane().topic()))
                    .forEach(one -> offsets.put(one.lane(), one.offset()));
            Step<Topics, Answer> done = Plan.done(Logs.DONE);
            return offsets.isEmpty()
                    ? done
                    : remote.call(kafka -> {
                        kafka.commit(group.group(), offsets);
                        return done;
                    });
        });
    }
}
