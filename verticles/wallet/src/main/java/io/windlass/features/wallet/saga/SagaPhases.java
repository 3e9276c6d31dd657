package io.windlass.features.wallet.saga;

import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.kernel.rule.Moment;
import java.util.List;
import java.util.Optional;

/** The phases of a transfer between two partitions. */
public final class SagaPhases {
    private static final String SAGA = "saga";

    private SagaPhases() {}

    /** The money is held; the other partition has not answered. */
    public static Phases begun(Moment moment, int partition) {
        return new Phases(SAGA, List.of(reserved(moment), Phases.pending(partition, "credit")));
    }

    /** The money could not be held. */
    static Phases refused(Moment moment, WalletRejection why) {
        return new Phases(
                SAGA, List.of(Phases.row(Phases.SOURCE, "reserve", Phases.REFUSED, moment, Optional.of(why))));
    }

    /** The phases of a saga that the destination decided at {@code there}, and that ended at {@code moment}. */
    public static Phases ended(Moment begun, Moment there, Optional<WalletRejection> rejection, Moment moment) {
        boolean isDone = rejection.isEmpty();
        String credit = isDone ? "CREDITED" : Phases.REFUSED;
        String end = isDone ? "settle" : "release";
        String ended = isDone ? "SETTLED" : "RELEASED";
        return new Phases(
                SAGA,
                List.of(
                        reserved(begun),
                        Phases.row(Phases.DESTINATION, "credit", credit, there, rejection),
                        Phases.row(Phases.SOURCE, end, ended, moment, Optional.empty())));
    }

    private static Phases.Row reserved(Moment moment) {
        return Phases.row(Phases.SOURCE, "reserve", "RESERVED", moment, Optional.empty());
    }
}
