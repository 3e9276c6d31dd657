package io.windlass.features.wallet.saga;

import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** The phases of a transfer between two partitions. */
final class SagaPhases {
    private static final String SAGA = "saga";

    private SagaPhases() {}

    /** The money is held; the other partition has not answered. */
    static Phases begun(Moment moment, int partition) {
        return new Phases(SAGA, List.of(reserved(moment), Phases.pending(partition, "credit")));
    }

    /** The money could not be held. */
    static Phases refused(Moment moment, WalletRejection why) {
        return new Phases(
                SAGA, List.of(Phases.row(Phases.SOURCE, "reserve", Phases.REFUSED, moment, Optional.of(why))));
    }

    /** The phases of a saga that ended at {@code moment}. */
    static Phases ended(TransferEnded event, Moment moment) {
        Moment begun = new Moment(moment.partition(), event.begun(), event.begunNanos());
        EndTransfer cause = event.cause();
        Moment there = new Moment(event.partition(), cause.sequence(), cause.timeNanos());
        boolean isDone = cause.rejection().isEmpty();
        String credit = isDone ? "CREDITED" : Phases.REFUSED;
        String end = isDone ? "settle" : "release";
        String ended = isDone ? "SETTLED" : "RELEASED";
        return new Phases(
                SAGA,
                List.of(
                        reserved(begun),
                        Phases.row(Phases.DESTINATION, "credit", credit, there, cause.rejection()),
                        Phases.row(Phases.SOURCE, end, ended, moment, Optional.empty())));
    }

    private static Phases.Row reserved(Moment moment) {
        return Phases.row(Phases.SOURCE, "reserve", "RESERVED", moment, Optional.empty());
    }
}
