package io.windlass.features.queue.transactions;

import io.windlass.features.queue.batch.Batch;
import io.windlass.features.queue.batch.EmptyBatches;
import io.windlass.features.queue.batch.LoggedBatch;
import io.windlass.features.queue.state.Enlistment;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.RetainedMessages;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.BatchLocation;
import io.windlass.features.queue.state.topic.TopicPartition;
import io.windlass.features.queue.topics.BatchEvent;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** The events of a log that has messages or offsets of a transaction. */
public sealed interface ParticipantEvent extends QueueEvent {

    /** A transaction may write to this log. */
    @Message(value = 0x08C6, format = 3)
    record ProducerEnlisted(ParticipantCommand.EnlistProducer cause) implements ParticipantEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.transactions.enlistments.put(Enlistment.open(cause.id(), cause.epoch(), cause.serial()));
        }
    }

    /** Offsets wait for the end of their transaction. */
    @Message(value = 0x08C7, format = 3)
    record OffsetsStaged(ParticipantCommand.StageOffsets cause) implements ParticipantEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.transactions.stage(cause.id(), cause.groupId(), cause.offsets());
        }
    }

    /** The place of a marker. */
    record Marker(TopicPartition.Id lane, long offset) {}

    /**
     * A transaction has ended in this log. Readers get its markers as batches made from this event.
     */
    @Message(value = 0x08C8, format = 3)
    record MarkersWritten(ParticipantCommand.WriteMarkers cause, List<Marker> markers)
            implements ParticipantEvent, BatchEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            int bytes = batch(0).size();
            for (Marker marker : markers) {
                state.transactions.mark(
                        state.lane(marker.lane()).orElseThrow(),
                        cause.id().producer(),
                        cause.isCommit(),
                        new BatchLocation(marker.offset(), moment.sequence(), 0, bytes, moment.timeNanos()));
            }
            state.transactions.end(
                    Enlistment.closed(cause.id(), cause.epoch(), cause.serial(), moment.timeNanos()),
                    cause.isCommit(),
                    moment);
        }

        @Override
        public LoggedBatch batch(BatchLocation place) {
            return new LoggedBatch(place.offset(), batch(place.timeNanos() / BatchLocation.NANOS_PER_MILLI));
        }

        private Batch batch(long timeMillis) {
            return EmptyBatches.marker(cause.id().producer(), cause.epoch(), cause.isCommit(), timeMillis);
        }

        @Override
        public boolean isRetained(RetainedMessages messages, long sequence) {
            return markers.stream().anyMatch(marker -> messages.has(marker.lane(), marker.offset() + 1, sequence));
        }
    }

    /** A producer was forgotten. */
    @Message(value = 0x08C9, format = 3)
    record EnlistmentForgotten(ParticipantCommand.ForgetEnlistment cause) implements ParticipantEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.transactions.enlistments.remove(cause.id());
        }
    }
}
