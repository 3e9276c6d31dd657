package io.windlass.features.queue.outbox;

import io.windlass.base.wire.Source;
import io.windlass.features.queue.state.SendOutbox;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.topic.Topic;
import io.windlass.features.queue.topics.Send;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.record.MessageTypes;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.MessageType;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The steps by which a leader delivers the parcels that their requests have left behind. */
public final class OutboxTimers {
    /** Until then a request delivers its parcels itself, and so learns their offsets. */
    private static final long OVERDUE_NANOS = 5_000_000_000L;

    /** For each log and round of errands; a parcel has up to 2 MB. */
    private static final int PARCELS_MAX = 4;

    private static final MessageType<Send> SEND =
            MessageTypes.<Send>of(Send.class).get(0);

    private OutboxTimers() {}

    /**
     * Asks whether a log has parcels of a topic for {@code targets} that their requests have not delivered promptly.
     */
    public record HasLate(Topic.Id topic, List<Integer> targets, long nowNanos) implements RowLookup<Topics, Boolean> {
        private static final long PROMPT_NANOS = 500_000_000;

        @Override
        public Boolean read(Topics rows, Moment now) {
            return targets.stream()
                    .map(rows.outbox::to)
                    .flatMap(to -> rows.outbox
                            .between(to.log(), to.confirmed(), to.last())
                            .takeWhile(parcel -> parcel.serial().number() <= to.overdue()
                                    || parcel.timeNanos() + PROMPT_NANOS < nowNanos))
                    .anyMatch(parcel -> parcel.topic().equals(topic));
        }
    }

    /** The commands whose time has come. */
    public static List<Command<Topics>> due(Topics rows, Deadlines deadlines) {
        List<Command<Topics>> due = new ArrayList<>();
        for (SendOutbox.Outgoing to : rows.outbox.unconfirmed()) {
            rows.outbox
                    .between(to.log(), Math.max(to.confirmed(), to.overdue()), to.last())
                    .takeWhile(parcel -> deadlines.isDue(parcel.timeNanos() + OVERDUE_NANOS))
                    .reduce((earlier, later) -> later)
                    .ifPresent(last -> due.add(new OutboxCommand.RetryParcels(last.serial())));
        }
        return due;
    }

    /** The deliveries of overdue parcels. */
    public static List<Errand<Topics>> errands(Topics rows) {
        List<Errand<Topics>> errands = new ArrayList<>();
        for (SendOutbox.Outgoing to : rows.outbox.unconfirmed()) {
            rows.outbox
                    .between(to.log(), to.confirmed(), to.overdue())
                    .limit(PARCELS_MAX)
                    .forEach(parcel -> errands.add(errand(rows, parcel, to.confirmed())));
        }
        return errands;
    }

    /** The delivery of a parcel, unless it is confirmed. */
    public static Stream<Command<Topics>> delivery(Topics rows, SendOutbox.Serial serial) {
        return rows.outbox
                .between(serial.log(), serial.number() - 1, serial.number())
                .map(parcel -> errand(rows, parcel, 0).command());
    }

    private static Errand<Topics> errand(Topics rows, SendOutbox.Parcel parcel, long confirmed) {
        SendOutbox.Serial serial = parcel.serial();
        return new Errand<>(
                Route.at(serial.log()),
                new OutboxCommand.DeliverParcel(
                        new SendOutbox.Serial(parcel.source(), serial.number()),
                        confirmed,
                        parcel.topicNumber(),
                        SEND.read(new Source(rows.outbox.content(serial)))),
                Route.at(parcel.source()),
                new OutboxCommand.ConfirmParcels(List.of(serial)));
    }
}
