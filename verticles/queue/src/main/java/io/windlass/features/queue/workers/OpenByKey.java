package io.windlass.features.queue.workers;

import io.windlass.features.queue.groups.GroupCommand;
import io.windlass.features.queue.state.Backlog;
import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.Keyed;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** Stores what a {@link KeyScan} has found, in the lanes where no other scan came first. It delivers nothing. */
@Message(value = 0x0865, format = 5)
public record OpenByKey(Group.Id group, boolean isCoordinator, List<Scanned> lanes) implements GroupCommand, AddsRows {
    /**
     * The changes of one lane.
     *
     * @param next the first new offset that the scan has seen
     * @param to the offset at which the scan has stopped
     * @param opened messages that become open, or are open and get their key
     * @param revived dead letters that come again after a reset
     * @param before the backlogs that change or end
     * @param after the backlogs that change or begin
     */
    record Scanned(
            TopicPartition.Id lane,
            long next,
            long to,
            List<Keyed> opened,
            boolean wereOpen,
            List<Keyed> revived,
            List<Backlog> before,
            List<Backlog> after) {
        /** The messages that the backlogs had counted, and that the scan has not found. */
        long missing() {
            return before.stream().anyMatch(one -> one.uncounted() > 0)
                    ? 0
                    : count(before) - count(after) - opened.size();
        }

        private static long count(List<Backlog> backlogs) {
            return backlogs.stream().mapToLong(Backlog::count).sum();
        }
    }

    /** Without a reserve, a group goes on only in the partitions that it has read before. */
    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return hasReserve
                || lanes.stream().allMatch(Scanned::wereOpen)
                || (state.deliveries.areFew()
                        && lanes.stream()
                                .allMatch(one -> state.readers.progress.contains(Progress.Id.of(group, one.lane))));
    }

    @Override
    public Growth growth(Topics state) {
        return lanes.stream().allMatch(Scanned::wereOpen) ? Growth.CHANGE : Growth.NEW_ITEM;
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        List<Scanned> valid =
                lanes.stream().filter(one -> isCurrent(state, one)).toList();
        return valid.isEmpty() || (isCoordinator && !state.readers.groups.contains(group))
                ? Outcome.refused(QueueRejection.TAKEN_MEANWHILE)
                : Outcome.logged(new OpenedByKey(new OpenByKey(group, isCoordinator, valid)));
    }

    private boolean isCurrent(Topics state, Scanned scanned) {
        return state.lane(scanned.lane)
                        .filter(lane -> !lane.keeping().isDeleted())
                        .map(lane -> state.readers.progress(group, lane))
                        .filter(progress -> progress.next() == scanned.next
                                && !state.readers.spans.existIn(progress.id())
                                && !state.deliveries.open.isResetting(progress.id()))
                        .isPresent()
                && scanned.before.stream()
                        .allMatch(one ->
                                state.deliveries.open.backlogs.find(one.id()).equals(Optional.of(one)));
    }

    /** Messages wait for the turn of their key. */
    @Message(value = 0x08E5, format = 5)
    public record OpenedByKey(OpenByKey cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            for (Scanned scanned : cause.lanes) {
                if (!cause.isCoordinator) {
                    state.readers.retain(cause.group, scanned.lane, moment);
                }
                TopicPartition lane = state.lane(scanned.lane).orElseThrow();
                Progress progress = state.readers.progress(cause.group, lane);
                store(state.deliveries, progress, scanned);
                state.deliveries.open.countExpired(progress.id(), lane.start() > 0 ? scanned.missing() : 0);
            }
        }

        private static void store(Deliveries rows, Progress progress, Scanned scanned) {
            scanned.revived.forEach(one -> rows.remove(progress.id().at(one.offset())));
            for (Keyed one : scanned.opened) {
                Delivery.Id id = progress.id().at(one.offset());
                if (scanned.wereOpen) {
                    rows.open.find(id).ifPresent(row -> rows.open.put(row.withKey(one.hash())));
                } else {
                    rows.open.put(Delivery.waiting(id, one.hash(), false));
                }
            }
            scanned.before.forEach(one -> rows.open.backlogs.removeIfPresent(one.id()));
            scanned.after.forEach(rows.open.backlogs::put);
            rows.open.advance(progress, Math.max(scanned.next, scanned.to));
        }
    }
}
