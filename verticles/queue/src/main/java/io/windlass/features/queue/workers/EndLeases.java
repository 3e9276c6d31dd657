package io.windlass.features.queue.workers;

import io.windlass.features.queue.state.Deliveries;
import io.windlass.features.queue.state.Delivery;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.OpenMessages;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Ends leases without a receipt from their member. Those that have ended already stay as they are.
 *
 * @param done offsets without a message, and messages that are acknowledged on delivery
 * @param returned the messages of a member that has left
 * @param undelivered messages that their poll has left out of its answer
 * @param tooLarge messages that no poll can carry, and that become dead letters
 */
@Message(value = 0x0862, format = 5)
public record EndLeases(List<Held> done, List<Held> returned, List<Held> undelivered, List<Held> tooLarge)
        implements FreeingCommand {
    /** The member of the answer that counts the done offsets. */
    public static final String DONE = "done";

    private static final String TOO_LARGE = "too large for HTTP: use a Kafka client, or raise batches in memory.parts";

    /** An offset under the lease with the number {@link Claimed#receipt}. */
    public record Held(Delivery.Id id, int receipt) {}

    @Override
    public Outcome<Topics> decide(Topics state, Moment moment) {
        EndLeases valid = new EndLeases(
                current(state, done), current(state, returned), current(state, undelivered), current(state, tooLarge));
        LeasesEnded event = new LeasesEnded(valid);
        return valid.isEmpty() ? Outcome.answered(event.answer(state, moment)) : Outcome.logged(event);
    }

    public boolean isEmpty() {
        return done.isEmpty() && returned.isEmpty() && undelivered.isEmpty() && tooLarge.isEmpty();
    }

    private static List<Held> current(Topics state, List<Held> all) {
        int incarnation = state.incarnation();
        return all.stream()
                .filter(one -> state.deliveries
                        .open
                        .find(one.id)
                        .filter(row ->
                                row.is(Delivery.Stage.OUT) && (row.attempt().receipt() ^ incarnation) == one.receipt)
                        .isPresent())
                .toList();
    }

    /** Leases have ended. */
    @Message(value = 0x08E2, format = 5)
    public record LeasesEnded(EndLeases cause) implements QueueEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            OpenMessages rows = state.deliveries.open;
            cause.returned.forEach(one -> rows.giveBack(rows.get(one.id), moment));
            cause.undelivered.forEach(one -> rows.put(rows.get(one.id).undelivered()));
            for (Held one : cause.tooLarge) {
                state.deliveries.bury(
                        state.readers.progress.get(one.id.progress()),
                        one.id.offset(),
                        rows.get(one.id).attempt().number(),
                        TOO_LARGE,
                        moment);
            }
            cause.done.forEach(one -> state.deliveries.remove(one.id));
        }

        @Override
        public Answer answer(Topics state, Moment moment) {
            return Answer.done(out -> out.number(DONE, cause.done.size()));
        }
    }

    /** Finds the next command that gives back the messages of a member. */
    public record FindLeases(Group.Id group, long holder) implements RowLookup<Topics, Optional<QueueCommand>> {
        @Override
        public Optional<QueueCommand> read(Topics rows, Moment now) {
            List<Progress.Id> lanes = rows.readers.progressOf(rows.readers.group(group)).stream()
                    .map(Progress::id)
                    .toList();
            List<Held> held = lanes.stream()
                    .flatMap(lane ->
                            rows.deliveries.open.lane(lane).heldBy(holder).mapToObj(lane::at))
                    .limit(Deliveries.BATCH_MAX)
                    .map(id ->
                            new Held(id, rows.deliveries.open.get(id).attempt().receipt() ^ rows.incarnation()))
                    .toList();
            return held.isEmpty()
                    ? ConvertSpans.due(rows, lanes.stream())
                    : Optional.of(new EndLeases(List.of(), held, List.of(), List.of()));
        }
    }
}
