package io.windlass.features.queue.outbox;

import io.windlass.features.queue.state.FreeingCommand;
import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.QueueRejection;
import io.windlass.features.queue.state.SendOutbox;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.state.topic.TopicConfig;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.ports.memory.Holder;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** The commands of a send for several logs. */
public sealed interface OutboxCommand extends QueueCommand {
    /** A parcel leaves memory with its delivery. */
    @Override
    default Growth growth(Topics state) {
        return Growth.NONE;
    }

    /**
     * Asks a log whether it would take a parcel. It is a command, so that a log that is full or has
     * no leader refuses the request before any other has stored a part of it.
     *
     * @param partitions the partition count by which the messages were placed
     */
    @Message(value = 0x0850, format = 3)
    record CheckParcel(Topic.Id topic, int partitions, int source) implements OutboxCommand {
        static final String TOPIC_NUMBER = "topic_number";
        static final String HIGHEST = "highest";

        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            Optional<Topic> found = state.topics.find(topic);
            if (found.isEmpty()) {
                return Outcome.refused(QueueRejection.TOPIC_NOT_FOUND);
            }
            if (found.get().terms().partitions() < partitions) {
                return Outcome.answered(SharedTable.STALE);
            }
            int number = found.get().number();
            long highest = state.outbox.highestFrom(source);
            return Outcome.answered(Answer.done(out -> {
                out.number(TOPIC_NUMBER, number);
                out.number(HIGHEST, highest);
            }));
        }
    }

    /**
     * The messages for one log, with that log's answer to {@link CheckParcel}.
     *
     * @param highest above the source's own count if the source was restored to an earlier time
     */
    record Checked(int log, int topicNumber, long highest, Send send) {}

    /** Accepts a whole request, or refuses it. */
    @Message(value = 0x0851, format = 3)
    record StageParcels(Topic.Id topic, int source, int home, List<Checked> parcels) implements OutboxCommand {
        @Override
        public int bytes() {
            return parcels.stream().mapToInt(one -> one.send.bytes()).sum();
        }

        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            Optional<TopicConfig> config = state.topics.find(topic).map(state.configs::of);
            if (config.isEmpty()) {
                return Outcome.refused(QueueRejection.TOPIC_NOT_FOUND);
            }
            return parcels.stream()
                    .flatMap(one -> one.send.refusal(config.get()).stream())
                    .findFirst()
                    .map(Outcome::<Topics>refused)
                    .orElseGet(() -> Outcome.logged(new OutboxEvent.ParcelsStaged(this)));
        }
    }

    /**
     * Stores the messages of a parcel, unless their topic was deleted. Sent possibly more than
     * once; a repetition is accepted without results.
     *
     * @param serial names the source
     */
    @Message(value = 0x0852, format = 3)
    record DeliverParcel(SendOutbox.Serial serial, long confirmed, int topicNumber, Send send)
            implements OutboxCommand {
        private static final int NO_TOPIC = 0;

        /** A delivery that stores nothing, and is refused if the log has no memory for {@code send}. */
        static DeliverParcel dryRun(Send send) {
            return new DeliverParcel(new SendOutbox.Serial(0, 0), 0, NO_TOPIC, send);
        }

        /** A staged parcel is accepted already. */
        @Override
        public Growth growth(Topics state) {
            return topicNumber == NO_TOPIC ? send.growth(state) : Growth.NONE;
        }

        @Override
        public Optional<Holder> holder(Topics state) {
            return send.holder(state);
        }

        @Override
        public int bytes() {
            return send.bytes();
        }

        @Override
        public long touch(Topics state) {
            return send.touch(state);
        }

        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            Optional<Topic> found = state.topics.find(send.topic()).filter(one -> one.number() == topicNumber);
            if (found.isEmpty() || state.outbox.hasReceived(serial)) {
                return UNCHANGED;
            }
            Outcome<Topics> stored = send.store(state, found.get(), moment);
            return stored instanceof Outcome.Logged<Topics> logged
                    ? logged.behind(new OutboxEvent.ParcelReceived(new ReceiveParcel(serial, confirmed)))
                    : stored;
        }
    }

    /** The part of {@link DeliverParcel} that notes the serial number. */
    @Message(value = 0x0855, format = 3)
    record ReceiveParcel(SendOutbox.Serial serial, long confirmed) implements OutboxCommand {
        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            return state.outbox.hasReceived(serial) ? UNCHANGED : Outcome.logged(new OutboxEvent.ParcelReceived(this));
        }
    }

    /** Removes parcels that were delivered. Sent possibly more than once. */
    @Message(value = 0x0853, format = 3)
    record ConfirmParcels(List<SendOutbox.Serial> serials) implements OutboxCommand, FreeingCommand {
        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            return serials.stream().anyMatch(state.outbox::has)
                    ? Outcome.logged(new OutboxEvent.ParcelsConfirmed(this))
                    : UNCHANGED;
        }
    }

    /** Leaves the parcels up to {@code last} to errands. Sent by the node, possibly repeatedly. */
    @Message(value = 0x0854, format = 3)
    record RetryParcels(SendOutbox.Serial last) implements OutboxCommand, FreeingCommand {
        @Override
        public Outcome<Topics> decide(Topics state, Moment moment) {
            return last.number() > state.outbox.to(last.log()).overdue()
                    ? Outcome.logged(new OutboxEvent.ParcelsOverdue(this))
                    : UNCHANGED;
        }
    }
}
