package io.windlass.features.queue.workers;

import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.OpenLane;
import io.windlass.features.queue.state.OpenMessages;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Ends visibility timeouts and delays, and closes the open messages that their lane no longer has. Sent by the node and
 * by polls, perhaps repeatedly.
 *
 * @param nowNanos the time by which the sender found them due
 * @param emptied lanes whose backlogs have lost all their messages, or whose reset goes on
 */
@Message(value = 0x0863, format = 5)
public record ExpireMessages(List<Delivery.Id> ids, List<Progress.Id> emptied, long nowNanos)
        implements FreeingCommand {
    /** Up to {@code commandsMax} commands for what is due in some lanes. */
    public static List<QueueCommand> due(Topics rows, Stream<OpenLane> lanes, Deadlines deadlines, int commandsMax) {
        List<Delivery.Id> ids = new ArrayList<>();
        List<Progress.Id> emptied = new ArrayList<>();
        List<QueueCommand> due = new ArrayList<>();
        lanes.forEach(lane -> {
            boolean isResetting = rows.deliveries.open.isResetting(lane.id());
            if (isResetting && due.isEmpty()) {
                due.add(new ExpireMessages(List.of(), List.of(lane.id()), deadlines.nowNanos()));
                deadlines.again();
            }
            if (isResetting || lane.isEmpty()) {
                return;
            }
            lane.expired(rows.deliveries.obsoleteBefore(lane.id()), deadlines)
                    .limit((long) commandsMax * Deliveries.BATCH_MAX - ids.size())
                    .forEach(offset -> ids.add(lane.id().at(offset)));
            if (emptied.size() < Deliveries.BATCH_MAX
                    && lane.backlogs(0).findAny().isPresent()
                    && isEmptied(rows, lane.id())) {
                emptied.add(lane.id());
            }
        });
        for (int from = 0; from < ids.size(); from += Deliveries.BATCH_MAX) {
            List<Delivery.Id> some = ids.subList(from, Math.min(ids.size(), from + Deliveries.BATCH_MAX));
            due.add(new ExpireMessages(List.copyOf(some), List.of(), deadlines.nowNanos()));
        }
        if (!emptied.isEmpty()) {
            due.add(new ExpireMessages(List.of(), emptied, deadlines.nowNanos()));
        }
        return due;
    }

    private static boolean isEmptied(Topics state, Progress.Id id) {
        return state.readers
                .progress
                .find(id)
                .filter(found -> found.next() <= state.deliveries.obsoleteBefore(id))
                .isPresent();
    }

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        ExpireMessages valid = new ExpireMessages(
                ids.stream()
                        .distinct()
                        .flatMap(id -> state.deliveries.open.find(id).stream())
                        .filter(row -> isDue(state, row))
                        .map(Delivery::id)
                        .toList(),
                emptied.stream()
                        .filter(id -> isEmptied(state, id) || state.deliveries.open.isResetting(id))
                        .toList(),
                nowNanos);
        return valid.ids.isEmpty() && valid.emptied.isEmpty() ? UNCHANGED : Outcome.logged(new MessagesExpired(valid));
    }

    private boolean isDue(Topics state, Delivery row) {
        return (row.isTimed() && row.attempt().untilNanos() <= nowNanos)
                || (!row.is(Delivery.Stage.OUT) && state.deliveries.isObsolete(row.id()));
    }

    /** Open messages wait for a poll again, or are dead letters, or are gone. */
    @Message(value = 0x08E3, format = 5)
    public record MessagesExpired(ExpireMessages cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            OpenMessages open = state.deliveries.open;
            cause.ids.forEach(id -> open.timeOut(id, moment));
            cause.emptied.forEach(id -> open.countExpired(id, open.removeBacklogs(id)));
            cause.emptied.forEach(open::continueReset);
        }
    }
}
