package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The phases of a transfer or a group that tries, then confirms or cancels. */
public final class TccPhases {
    public static final String TCC = "tcc";
    public static final String TRY = "try";
    public static final String CONFIRM = "confirm";
    public static final String CANCEL = "cancel";

    private TccPhases() {}

    /** The phases of a TC/C transfer after the coordinator's try. */
    public static Phases tried(Moment moment, Optional<WalletRejection> refusal, List<Integer> others) {
        List<Phases.Row> rows = new ArrayList<>();
        rows.add(Phases.row(Phases.SOURCE, TRY, refusal.isEmpty() ? "TRIED" : Phases.REFUSED, moment, refusal));
        if (refusal.isEmpty()) {
            others.forEach(other -> rows.add(Phases.pending(other, TRY)));
        }
        return new Phases(TCC, rows);
    }

    /** The phases of a TC/C transfer that ended at {@code moment}. */
    static Phases ended(OpenGroup group, Moment moment) {
        List<Phases.Row> rows = taken(group.steps(), group.failure());
        if (group.failure().isPresent()) {
            rows.add(Phases.row(Phases.SOURCE, CANCEL, "CANCELLED", moment, Optional.empty()));
        }
        return new Phases(TCC, rows);
    }

    /** The completed and pending phases of an open TC/C transfer. */
    public static Phases open(OpenGroup group) {
        List<Phases.Row> rows = taken(group.steps(), group.failure());
        for (int other : group.awaited()) {
            rows.add(Phases.pending(other, group.isConfirmed() ? CONFIRM : TRY));
        }
        return new Phases(TCC, rows);
    }

    public static List<Phases.Row> taken(List<OpenGroup.Step> steps, Optional<FailedLeg> failure) {
        Optional<WalletRejection> why = failure.map(failed -> failed.denial().why());
        int coordinator = steps.get(0).partition();
        List<Phases.Row> rows = new ArrayList<>();
        for (OpenGroup.Step step : steps) {
            String branch = step.partition() == coordinator ? Phases.SOURCE : Phases.DESTINATION;
            String phase = switch (step.kind()) {
                case TRIED, REFUSED -> TRY;
                case CONFIRMED -> CONFIRM;
                case CANCELLED -> CANCEL;
            };
            boolean isRefused = step.kind() == OpenGroup.Kind.REFUSED;
            rows.add(Phases.row(branch, phase, step.kind().name(), step.moment(), isRefused ? why : Optional.empty()));
        }
        return rows;
    }
}
