package io.windlass.features.queue.legacy;

import io.windlass.features.queue.groups.Take;
import io.windlass.features.queue.state.DeliverableRange;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Keyed;
import io.windlass.features.queue.state.Portion;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Span;
import io.windlass.features.queue.state.Spans;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.membership.Sharing;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a member the messages that it has read, if they are still its turn.
 *
 * @param messages those of each portion; its other offsets are markers or gaps, and count as done
 * @param nowNanos the time by which the poll found them visible
 */
@Message(value = 0x0823, format = 4)
public record Lease(Take take, List<List<Keyed>> messages, Sharing share, long holder, long nowNanos)
        implements FreeingCommand {
    /** The member of the answer with the number for the receipts. */
    public static final String RECEIPT = "receipt";

    @Override
    public boolean isFreeing(Topics state, boolean hasReserve) {
        return take.isFreeing(state, hasReserve) && (hasReserve || !opensMessages() || state.deliveries.areFew());
    }

    @Override
    public Optional<Holder> holder(Topics state) {
        return take.holder(state);
    }

    @Override
    public Growth growth(Topics state) {
        return opensMessages() ? Growth.NEW_ITEM : Growth.CHANGE;
    }

    private boolean opensMessages() {
        return take.visibleNanos() > 0 && take.portions().stream().anyMatch(Portion::isNew);
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        Group group = state.readers.group(take.group());
        long time = Math.max(nowNanos, moment.timeNanos());
        Map<TopicPartition, List<DeliverableRange>> free = new HashMap<>();
        boolean isFree = (take.member().isEmpty() || take.isAssigned(state, group))
                && take.portions().stream()
                        .noneMatch(one -> state.deliveries.open.isPolled(Progress.Id.of(take.group(), one.lane())))
                && take.portions().stream()
                        .allMatch(portion -> portion.find(state, take.group()).stream()
                                .flatMap(lane -> free
                                        .computeIfAbsent(
                                                lane,
                                                none -> state.readers.spans.deliverable(
                                                        portion.topic(),
                                                        state.readers.spans.polled(group, lane, share),
                                                        Long.MAX_VALUE,
                                                        share,
                                                        holder,
                                                        time))
                                        .stream())
                                .anyMatch(range -> range.has(portion)));
        return isFree ? Outcome.logged(new Leased(this)) : Outcome.refused(QueueRejection.TAKEN_MEANWHILE);
    }

    /** Messages are out with a member, or done if it acknowledges on delivery. */
    @Message(value = 0x08A3, format = 4)
    public record Leased(Lease cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            Take take = cause.take;
            Group group = state.readers.group(take.group());
            Map<TopicPartition, Progress> changed = new LinkedHashMap<>();
            state.deliveries.nextReceipt();
            for (int i = 0; i < take.portions().size(); i++) {
                Portion portion = take.portions().get(i);
                Progress before = changed.computeIfAbsent(
                        take.enter(state, portion, moment),
                        lane -> state.readers.spans.polled(group, lane, cause.share));
                Progress after = before.taken(portion, Optional.empty());
                List<Keyed> messages = cause.messages.get(i);
                Optional<Span> out = Taken.span(state, take, before, portion, moment);
                int receipt = state.deliveries.receipt();
                for (Keyed one : messages) {
                    Delivery.Id id = before.id().at(one.offset());
                    if (out.isPresent()) {
                        state.deliveries.letterRows.put(Spans.row(id, one.hash(), receipt, cause.holder));
                    } else {
                        state.deliveries.remove(id);
                    }
                }
                changed.put(
                        state.lane(portion.lane()).orElseThrow(),
                        out.map(span -> after.opening(messages, span)).orElse(after));
            }
            changed.values().forEach(cause.share == Sharing.KEYS ? state.readers.spans::advance : state.readers::reset);
        }

        @Override
        public Answer answer(Topics state, Moment moment) {
            int number = state.deliveries.receipt() ^ state.incarnation();
            return Answer.done(out -> out.number(RECEIPT, number));
        }
    }
}
