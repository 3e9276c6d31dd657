package io.windlass.features.queue.workers;

import io.windlass.features.queue.groups.GroupCommand;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Keyed;
import io.windlass.features.queue.state.OpenMessages;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Picks the next messages of some lanes for a member, and leases them. Concurrent claims get different messages.
 *
 * <p>It picks with the index of the committed rows, which a replay may find further on. Its event therefore has the
 * resulting {@link LeaseOffsets} as its cause.
 *
 * @param isAutoAck whether the poll acknowledges the messages itself, so that their rows do not last
 * @param takesNew false if the group may take only messages that are open already
 */
@Message(value = 0x0860, format = 5)
public record Claim(Worker worker, List<Work.Lane> lanes, long visibleNanos, boolean isAutoAck, boolean takesNew)
        implements GroupCommand {
    @Override
    public Group.Id group() {
        return worker.group();
    }

    /** Without a reserve, a group goes on only in the partitions that it has read before. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return hasReserve
                || !takesNew
                || (lanes.stream().allMatch(Work.Lane::isKnown) && (isAutoAck || state.deliveries.areFew()));
    }

    @Override
    public Growth growth(Topics state) {
        return takesNew && !isAutoAck ? Growth.NEW_ITEM : Growth.CHANGE;
    }

    public Claim withoutNew() {
        return new Claim(worker, lanes, visibleNanos, isAutoAck, /* takesNew= */ false);
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        List<Portion> picked = new ArrayList<>();
        long room = worker.limit();
        for (int i = 0; i < lanes.size() && room > 0; i++) {
            Picked ofLane = pick(state, lanes.get(i), room);
            for (Portion portion : ofLane.portions) {
                portion.appendTo(picked);
                room = ofLane.isAlone ? 0 : room - portion.count();
            }
        }
        return LeaseOffsets.of(worker, picked, visibleNanos, LeaseOffsets.NO_GAP)
                .decide(state, moment);
    }

    private record Picked(List<Portion> portions, boolean isAlone) {}

    private Picked pick(Topics state, Work.Lane offer, long room) {
        Optional<GroupLane> found = GroupLane.find(state, group(), offer.name())
                .filter(lane -> lane.id().lane().equals(offer.id()) && isSettled(state, lane.id()));
        List<Portion> picked = new ArrayList<>();
        if (found.isEmpty()) {
            return new Picked(picked, false);
        }
        GroupLane lane = found.get();
        int deliveriesMax = state.deliveries.limit(new Topic.Id(group().tenant(), offer.topic()));
        for (Delivery row : ready(state.deliveries.open, lane).limit(room).toList()) {
            long offset = row.id().offset();
            Portion one = new Portion(offer.topic(), offer.id(), offset, offset + 1, row.attempts(), false);
            if (row.goesAlone(deliveriesMax)) {
                boolean isFirst = picked.isEmpty() && room == worker.limit();
                return new Picked(isFirst ? List.of(one) : picked, isFirst);
            }
            picked.add(one);
        }
        long next = lane.progress().next();
        long count = Math.min(room - picked.size(), Math.max(offer.end(), state.stableEnd(lane.partition())) - next);
        if (takesNew && count > 0 && lane.admitsNew(worker)) {
            picked.add(offer.portion(next, next + count));
        }
        return new Picked(picked, false);
    }

    /** The order of a partition depends on all its messages, so it needs an index that lacks no change. */
    private boolean isSettled(Topics state, Progress.Id id) {
        return !state.transactions.isUnstable(id)
                && (worker.share() != Sharing.PARTITIONS
                        || state.deliveries.open.uncommitted(id).findAny().isEmpty());
    }

    /** The ready messages of the index, without those that uncommitted claims have taken or hold up. */
    private Stream<Delivery> ready(OpenMessages open, GroupLane lane) {
        // Only a redriven message can get ahead of one that an earlier claim found first in its key.
        Set<Long> changedKeys = worker.share() == Sharing.KEYS && lane.open().hasRedriven()
                ? rows(open, lane, open.uncommitted(lane.id()))
                        .map(Delivery::key)
                        .collect(Collectors.toSet())
                : Set.of();
        return rows(open, lane, lane.ready(worker))
                .filter(row -> !row.isTimed() && (row.key() == Keyed.NO_KEY || !changedKeys.contains(row.key())));
    }

    private static Stream<Delivery> rows(OpenMessages open, GroupLane lane, LongStream offsets) {
        return offsets.mapToObj(lane.id()::at).flatMap(id -> open.find(id).stream());
    }
}
