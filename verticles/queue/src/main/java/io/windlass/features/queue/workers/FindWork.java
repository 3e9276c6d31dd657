package io.windlass.features.queue.workers;

import io.windlass.base.wire.Hashes;
import io.windlass.features.queue.state.Logs;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.WaitingPolls;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.RosterEntry;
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
 * Waits until a log has {@link Work} for a member. The work is empty after a rebalance or a leave, and missing after a
 * timeout.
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
        Optional<Group> coordinated = Optional.of(worker.group())
                .filter(any -> worker.isCoordinator())
                .map(rows.readers::group);
        if (coordinated.filter(group -> hasChanged(rows, group)).isPresent()) {
            new PassOn(worker.group(), names).wake(rows);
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
        return work.isEmpty() ? await(rows, all, coordinated) : Lookup.done(found, work);
    }

    private boolean hasChanged(Topics rows, Group group) {
        return worker.share() == Sharing.PARTITIONS
                ? !group.state().equals(known)
                : !rows.readers.isMember(group, worker.member());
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

    private Finding<Topics> await(Topics rows, List<GroupLane> lanes, Optional<Group> coordinated) {
        if (!mayWait()) {
            return Lookup.done();
        }
        var subscription = new WaitingPolls.Subscription(
                worker.group().code(),
                worker.share(),
                lanes.stream().map(lane -> lane.id().lane()).toList());
        Finding.News change =
                worker.share() == Sharing.PARTITIONS
                        ? rows.readers.arrivals.in(
                                coordinated.map(Group::number).stream().toList())
                        : rows.readers.entryChanges.in(coordinated
                                .flatMap(group -> rows.readers.entries.find(group, worker.member()))
                                .map(RosterEntry::id)
                                .stream()
                                .toList());
        return new Finding.Awaited<>(
                rows.readers.polls.in(subscription, worker.limit()).or(change), waitNanos, Logs.DONE);
    }

    /** Wakes other polls in place of one that has found work and does not take it. */
    public record PassOn(Group.Id group, List<Broker.NamedPartition> names) implements Lookup<Topics, Void> {
        @Override
        public Finding<Topics> ask(Topics rows, Moment now, Consumer<Void> found) {
            wake(rows);
            return Lookup.done();
        }

        void wake(Topics rows) {
            names.stream()
                    .flatMap(name -> rows.lane(group.tenant(), name).stream())
                    .forEach(lane -> rows.readers.polls.changed(Progress.Id.of(group, lane.id()), 0));
        }
    }
}
