package io.windlass.features.queue.transactions;

import io.windlass.features.queue.state.QueueCommand;
import io.windlass.features.queue.state.Topics;
import io.windlass.features.queue.state.Transaction;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.feature.Errand;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.List;

/** The steps of transactions that a leader takes by itself. */
public final class TransactionTimers {
    private static final int DUE_MAX = 1_000;

    /** A restore fences all producers, so a transaction that outlasts it by half an hour will get no markers. */
    private static final long ORPHAN_NANOS = 1_800_000_000_000L;

    private TransactionTimers() {}

    /** The commands whose time has come. */
    public static List<Command<Topics>> due(Topics rows, Deadlines deadlines) {
        List<Command<Topics>> due = new ArrayList<>();
        rows.transactions
                .idsByDueTime
                .due(1, deadlines, DUE_MAX)
                .forEach(row -> due.add(new CoordinatorCommand.ExpireTransaction(row.id())));
        rows.transactions
                .enlistmentsByEnd
                .due(deadlines, DUE_MAX)
                .forEach(row -> due.add(new ParticipantCommand.ForgetEnlistment(row.id())));
        if (rows.incarnation() != 0 && deadlines.isDue(rows.restoredAtNanos() + ORPHAN_NANOS)) {
            rows.transactions.open().stream()
                    .filter(open -> !rows.isCurrent(open.id().producer()))
                    .forEach(open -> due.add(ParticipantCommand.WriteMarkers.aborting(open)));
        }
        return due;
    }

    /** The markers that other logs lack. */
    public static List<Errand<Topics>> errands(Topics rows) {
        List<Errand<Topics>> errands = new ArrayList<>();
        for (Transaction row : rows.transactions.idsByDueTime.between(0, 0, DUE_MAX)) {
            Route home = row.id().route();
            row.logs()
                    .forEach(log -> errands.add(new Errand<>(
                            row.route(log),
                            ParticipantCommand.WriteMarkers.of(row),
                            home,
                            confirmation(row, List.of(log)))));
        }
        return errands;
    }

    static QueueCommand confirmation(Transaction row, List<Integer> logs) {
        return new CoordinatorCommand.ConfirmMarkers(row.id(), row.session(), row.serial(), logs);
    }
}
