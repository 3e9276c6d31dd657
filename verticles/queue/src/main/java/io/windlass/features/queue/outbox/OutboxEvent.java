package io.windlass.features.queue.outbox;

import io.windlass.base.wire.Sink;
import io.windlass.features.queue.state.QueueEvent;
import io.windlass.features.queue.state.SendOutbox;
import io.windlass.features.queue.state.Topics;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** The events of a send for several logs. */
public sealed interface OutboxEvent extends QueueEvent {

    /** A request was accepted, and every log will get its messages. */
    @Message(value = 0x08D0, format = 3)
    record ParcelsStaged(OutboxCommand.StageParcels cause) implements OutboxEvent {
        /** With the index of a log: the number of its parcel. */
        static final String NUMBER = "number_";

        /** With the index of a log: the number up to which its parcels are confirmed. */
        static final String CONFIRMED = "confirmed_";

        @Override
        public void evolve(Topics state, Moment moment) {
            for (OutboxCommand.Checked one : cause.parcels()) {
                long number = Math.max(state.outbox.to(one.log()).last(), one.highest()) + 1;
                Sink content = new Sink(one.send().bytes());
                one.send().write(content);
                state.outbox.stage(
                        new SendOutbox.Parcel(
                                new SendOutbox.Serial(one.log(), number),
                                cause.topic(),
                                one.topicNumber(),
                                cause.source(),
                                cause.home(),
                                moment.timeNanos()),
                        content.toBytes());
            }
        }

        @Override
        public Answer answer(Topics state, Moment moment) {
            List<SendOutbox.Outgoing> all = cause.parcels().stream()
                    .map(one -> state.outbox.to(one.log()))
                    .toList();
            return Answer.done(out -> {
                for (SendOutbox.Outgoing one : all) {
                    out.number(NUMBER + one.log(), one.last());
                    out.number(CONFIRMED + one.log(), one.confirmed());
                }
            });
        }
    }

    /** A parcel has arrived; its messages follow in the same frame. */
    @Message(value = 0x08D2, format = 3)
    record ParcelReceived(OutboxCommand.ReceiveParcel cause) implements OutboxEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.outbox.receive(cause.serial(), cause.confirmed());
        }
    }

    /** Parcels have left the outbox. */
    @Message(value = 0x08D3, format = 3)
    record ParcelsConfirmed(OutboxCommand.ConfirmParcels cause) implements OutboxEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            cause.serials().forEach(state.outbox::confirm);
        }
    }

    /** The requests of some parcels have not confirmed them in time. */
    @Message(value = 0x08D4, format = 3)
    record ParcelsOverdue(OutboxCommand.RetryParcels cause) implements OutboxEvent {
        @Override
        public void evolve(Topics state, Moment moment) {
            state.outbox.markOverdue(cause.last());
        }
    }
}
