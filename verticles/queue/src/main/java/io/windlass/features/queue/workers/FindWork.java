package io.windlass.features.queue.workers;

import io.windlass.base.wire.Hashes;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.WaitingPolls;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.spi.queue.Broker;
import io.windlass.kernel.spi.queue.Unpacker;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Waits until a log has {@link Work} for a member. The work is empty after a rebalance, and missing after a timeout.
 *
 * @param known the state of the group from which the member has its lanes
 * @param nowNanos the time of the poll; an idle log knows only that of its last event
 * @param prepares whether it looks for preparations too
 */
public record FindWork(
        Worker worker,
        Group.State known,
        List<Broker.NamedPartition> names,
        long nowNanos,
        long waitNanos,
        boolean prepares,
        Unpacker unpacker)
        implements Lookup<Topics, Work> {
    /**
     * @param ready the open messages that the member may take, counted up to its limit
     * @param arrival orders lanes by the age of their first message, so that a busy one does not starve the others
     */
    private record Candidate(Work.Lane lane, int ready, long arrival) {}

    @Override
    public boolean mayWait() {
        return waitNanos > 0;
    }

    @Override
    public Finding<Topics> ask(Topics rows, Moment now, Consumer<Work> found) {
        if (Logs.areElsewhere(rows, worker.group().tenant(), names.stream())) {
            return new Finding.Found<>(SharedTable.STALE);
        }
        Optional<Group> assigner = worker.isCoordinator() && worker.share() == Sharing.PARTITIONS
                ? Optional.of(rows.readers.group(worker.group()))
                : Optional.empty();
        if (assigner.filter(group -> !group.state().equals(known)).isPresent()) {
            return Lookup.done(found, new Work(List.of(), List.of()));
        }
        List<GroupLane> all = names.stream()
                .flatMap(name -> GroupLane.find(rows, worker.group(), name).stream())
                .toList();
        List<GroupLane> lanes = all.stream()
                .filter(lane ->
                        !rows.transactions.isUnstable(lane.id()) && !rows.deliveries.open.isResetting(lane.id()))
                .toList();
        List<Candidate> candidates = lanes.stream()
                .flatMap(lane -> candidate(rows, lane).stream())
                .sorted(Comparator.comparing((Candidate one) -> one.ready == 0).thenComparingLong(Candidate::arrival))
                .toList();
        List<Work.Lane> offered = candidates.stream().map(Candidate::lane).toList();
        long timeNanos = Math.max(nowNanos, now.timeNanos());
        Work work = new Work(prepares ? due(rows, all, timeNanos) : List.of(), offered);
        boolean wantsMore =
                prepares && candidates.stream().mapToLong(Candidate::ready).sum() < worker.limit();
        List<KeyScan> scans = wantsMore ? KeyScan.needed(rows, lanes, worker) : List.of();
        if (!scans.isEmpty() && isOwn(rows, scans.get(0), timeNanos)) {
            return KeyScan.run(rows, worker, scans, unpacker, opening -> found.accept(work.and(opening)));
        }
        return work.isEmpty() ? await(rows, all, assigner) : Lookup.done(found, work);
    }

    /** A poll that can wait leaves a scan to the one that has begun it. */
    private boolean isOwn(Topics rows, KeyScan scan, long timeNanos) {
        return !mayWait() || rows.readers.polls.beginScan(scan.lane().id(), scan.from(), timeNanos);
    }

    private Optional<Candidate> candidate(Topics rows, GroupLane lane) {
        long[] ready = lane.ready(worker).limit(worker.limit()).toArray();
        long next = lane.progress().next();
        // Only Kafka knows the end of a topic that a log mirrors.
        boolean isMirror = worker.group().tenant() < 0;
        long end = isMirror ? Long.MAX_VALUE : rows.stableEnd(lane.partition());
        Work.Lane offer = new Work.Lane(
                lane.topic(),
                lane.id().lane(),
                next,
                lane.admitsNew(worker) ? end : next,
                ready.length > 0,
                rows.readers.progress.contains(lane.id()));
        if (!offer.hasMessages()) {
            return Optional.empty();
        }
        long arrival = isMirror
                ? Hashes.mix(nowNanos + offer.id().hashCode())
                : rows.indexes.sequenceNear(lane.partition(), offer.hasReady() ? ready[0] : next);
        return Optional.of(new Candidate(offer, ready.length, arrival));
    }

    /** The timer expires messages too, but a poll must not find them late. */
    private static List<QueueCommand> due(Topics rows, List<GroupLane> lanes, long timeNanos) {
        return ConvertSpans.due(rows, lanes.stream().map(GroupLane::id))
                .map(List::of)
                .orElseGet(() ->
                        ExpireMessages.due(rows, lanes.stream().map(GroupLane::open), Deadlines.at(timeNanos), 1));
    }

    private Finding<Topics> await(Topics rows, List<GroupLane> lanes, Optional<Group> assigner) {
        if (!mayWait()) {
            return Lookup.done();
        }
        var subscription = new WaitingPolls.Subscription(
                worker.group().code(),
                worker.share(),
                lanes.stream().map(lane -> lane.id().lane()).toList());
        Finding.News rebalance =
                rows.readers.arrivals.in(assigner.map(Group::number).stream().toList());
        return new Finding.Awaited<>(
                rows.readers.polls.in(subscription, worker.limit()).or(rebalance), waitNanos, Logs.DONE);
    }

    /** Wakes other polls in place of one that has found work and does not take it. */
    public record PassOn(Group.Id group, List<Broker.NamedPartition> names) implements Lookup<Topics, Void> {
        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<Void> found) {
            names.stream()
                    .flatMap(name -> rows.lane(group.tenant(), name).stream())
                    .forEach(lane -> rows.readers.polls.changed(Progress.Id.of(group, lane.id()), 0));
            return Lookup.done();
        }
    }
}
