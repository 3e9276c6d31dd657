package io.windlass.features.queue.workers;

import io.windlass.features.queue.groups.Take;
import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Keyed;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Leases offsets to a member, if they are all free. It follows a {@link Claim}, which memory has admitted.
 *
 * @param gapFrom the sender has found no message between this offset and the last portion, apart from the portions. The
 *     group skips those offsets
 */
@Message(value = 0x0861, format = 5)
public record LeaseOffsets(Take take, long holder, long gapFrom) implements FreeingCommand {
    static final long NO_GAP = Long.MAX_VALUE;

    public static LeaseOffsets of(Worker worker, List<Portion> portions, long visibleNanos, long gapFrom) {
        return new LeaseOffsets(worker.take(portions, visibleNanos), worker.holder(), gapFrom);
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        boolean isFree = !take.portions().isEmpty()
                && (take.member().isEmpty() || take.isAssigned(state, state.readers.group(take.group())))
                && take.portions().stream().allMatch(portion -> isFree(state, portion));
        return isFree ? Outcome.logged(new OffsetsLeased(this)) : Outcome.refused(QueueRejection.TAKEN_MEANWHILE);
    }

    private boolean isFree(Topics state, Portion portion) {
        Optional<Progress> progress = portion.find(state, take.group())
                .map(lane -> state.readers.progress(take.group(), lane))
                .filter(found ->
                        !state.readers.spans.existIn(found.id()) && !state.deliveries.open.isResetting(found.id()));
        if (progress.isEmpty()) {
            return false;
        }
        long next = progress.get().next();
        if (portion.isNew()) {
            return Math.min(gapFrom, portion.from()) <= next && next <= portion.from();
        }
        return portion.offsets()
                .mapToObj(progress.get().id()::at)
                .allMatch(id -> state.deliveries
                        .open
                        .find(id)
                        .filter(row -> !row.isTimed())
                        .isPresent());
    }

    /** Offsets are out with a member. */
    @Message(value = 0x08E1, format = 5)
    public record OffsetsLeased(LeaseOffsets cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.deliveries.nextReceipt();
            cause.take.portions().forEach(portion -> lease(state, portion, moment));
        }

        private void lease(Topics state, Portion portion, Moment moment) {
            Take take = cause.take;
            Deliveries rows = state.deliveries;
            Progress progress = state.readers.progress(take.group(), take.enter(state, portion, moment));
            int deliveriesMax = state.deliveries.limit(new Topic.Id(take.group().tenant(), portion.topic()));
            int receipt = rows.receipt();
            for (long offset = portion.from(); offset < portion.to(); offset++) {
                Delivery.Id id = progress.id().at(offset);
                Delivery before = portion.isNew() ? Delivery.waiting(id, Keyed.UNREAD, false) : rows.open.get(id);
                rows.open.put(
                        before.leased(receipt, cause.holder, moment.timeNanos() + take.visibleNanos(), deliveriesMax));
            }
            if (portion.isNew()) {
                rows.open.advance(progress, portion.to());
            }
        }

        @Override
        public Answer answer(Topics state, Moment moment) {
            Portion first = cause.take.portions().get(0);
            boolean isAlone = !first.isNew()
                    && state.deliveries
                            .open
                            .find(Progress.Id.of(cause.take.group(), first.lane())
                                    .at(first.from()))
                            .filter(row -> row.abandoned() > 0 && row.attempt().isLast())
                            .isPresent();
            return new Claimed(state.deliveries.receipt() ^ state.incarnation(), cause.take.portions(), isAlone)
                    .answer();
        }
    }
}
