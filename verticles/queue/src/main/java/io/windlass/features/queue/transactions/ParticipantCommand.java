package io.windlass.features.queue.transactions;

import io.windlass.features.queue.state.Enlistment;
import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.Progress;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.Transaction;
import io.windlass.features.queue.state.membership.Group;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.spi.queue.ReaderGroups;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The commands of a log that has messages or offsets of a transaction. */
public sealed interface ParticipantCommand extends QueueCommand {
    /** Opens a transaction here, unless it has ended. Sent possibly more than once. */
    @Message(value = 0x0846, format = 3)
    record EnlistProducer(Enlistment.Id id, int epoch, long serial) implements ParticipantCommand {
        static EnlistProducer of(Transaction.Id id, Transaction.Session session, long serial) {
            return new EnlistProducer(new Enlistment.Id(id.tenant(), session.producer()), session.epoch(), serial);
        }

        @Override
        public boolean isFreeing(Topics state, boolean hasReserve) {
            return hasReserve;
        }

        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            if (state.transactions
                    .enlistments
                    .find(id)
                    .filter(row -> row.serial() >= serial)
                    .isEmpty()) {
                return Outcome.logged(new ParticipantEvent.ProducerEnlisted(this));
            }
            return state.transactions
                    .refusal(id, epoch)
                    .map(Outcome::<Topics>refused)
                    .orElse(UNCHANGED);
        }
    }

    /** Keeps offsets of a group until their transaction ends. */
    @Message(value = 0x0847, format = 3)
    record StageOffsets(Enlistment.Id id, int epoch, String group, List<ReaderGroups.Committed> offsets)
            implements ParticipantCommand {
        private static final int NOTE_CHARS_MAX = 4_096;

        @Override
        public boolean isFreeing(Topics state, boolean hasReserve) {
            return hasReserve;
        }

        Group.Id groupId() {
            return new Group.Id(id.tenant(), group);
        }

        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            return state.transactions
                    .refusal(id, epoch)
                    .or(() -> refusal(state))
                    .map(Outcome::<Topics>refused)
                    .orElseGet(() -> Outcome.logged(new ParticipantEvent.OffsetsStaged(this)));
        }

        private Optional<QueueRejection> refusal(Topics state) {
            Set<Progress.Id> all = new HashSet<>(
                    state.transactions.enlistments.find(id).orElseThrow().offsets());
            for (ReaderGroups.Committed one : offsets) {
                Optional<TopicPartition> lane = state.lane(id.tenant(), one.lane());
                if (lane.isEmpty()) {
                    return Optional.of(QueueRejection.PARTITION_NOT_FOUND);
                }
                if (one.note().length() > NOTE_CHARS_MAX) {
                    return Optional.of(QueueRejection.NOTE_TOO_LARGE);
                }
                Progress.Id progress = Progress.Id.of(groupId(), lane.get().id());
                if (!state.transactions.hasRoom(progress)) {
                    return Optional.of(QueueRejection.TRANSACTION_TOO_LARGE);
                }
                all.add(progress);
            }
            return all.size() > Enlistment.OFFSETS_MAX
                    ? Optional.of(QueueRejection.TRANSACTION_TOO_LARGE)
                    : Optional.empty();
        }
    }

    /**
     * Ends a transaction here. Sent by the node, possibly more than once.
     *
     * @param epoch higher than that of the transaction if its producer is fenced
     */
    @Message(value = 0x0848, format = 3)
    record WriteMarkers(Enlistment.Id id, int epoch, long serial, boolean isCommit)
            implements ParticipantCommand, FreeingCommand {
        static WriteMarkers aborting(Enlistment open) {
            return new WriteMarkers(open.id(), open.epoch(), open.serial(), false);
        }

        static WriteMarkers of(Transaction ended) {
            return new WriteMarkers(
                    new Enlistment.Id(ended.id().tenant(), ended.session().producer()),
                    ended.session().epoch(),
                    ended.serial(),
                    ended.phase() == Transaction.Phase.COMMITTED);
        }

        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            Optional<Enlistment> row = state.transactions.enlistments.find(id);
            if (row.filter(one -> one.serial() > serial || (one.serial() == serial && !one.isOpen()))
                    .isPresent()) {
                return UNCHANGED;
            }
            List<ParticipantEvent.Marker> markers = row.stream()
                    .flatMap(one -> one.lanes().stream())
                    .flatMap(lane -> state.lane(lane).stream())
                    .filter(lane -> !lane.keeping().isDeleted())
                    .map(lane -> new ParticipantEvent.Marker(lane.id(), lane.end()))
                    .toList();
            return Outcome.logged(new ParticipantEvent.MarkersWritten(this, markers));
        }
    }

    /**
     * Forgets a producer whose last transaction here ended a day ago. Sent by the node, possibly
     * more than once.
     */
    @Message(value = 0x0849, format = 3)
    record ForgetEnlistment(Enlistment.Id id) implements ParticipantCommand, FreeingCommand {
        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            return state.transactions
                            .enlistments
                            .find(id)
                            .filter(row -> row.endsAtNanos() <= moment.timeNanos())
                            .isPresent()
                    ? Outcome.logged(new ParticipantEvent.EnlistmentForgotten(this))
                    : UNCHANGED;
        }
    }
}
