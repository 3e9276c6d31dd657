package io.windlass.features.hotel;

import io.windlass.features.hotel.billing.BillCommand;
import io.windlass.features.hotel.rules.AftermathCommand;
import io.windlass.features.hotel.rules.CancelReservation;
import io.windlass.features.hotel.rules.EndDraft;
import io.windlass.features.hotel.rules.PackNights;
import io.windlass.features.hotel.rules.StayCommand;
import io.windlass.features.hotel.state.Hotels;
import io.windlass.features.hotel.state.Night;
import io.windlass.features.hotel.state.RefusedRefunds;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import java.util.ArrayList;
import java.util.List;

/** Finds the commands that the leader sends by itself. */
final class DueCommands {
    private static final int DUE_MAX = 1_000;

    private DueCommands() {}

    static List<Command<Hotels>> of(Hotels committed, Deadlines deadlines) {
        List<Command<Hotels>> due = new ArrayList<>();
        for (RefusedRefunds.Refused one : committed.refused.due(committed, deadlines, DUE_MAX)) {
            due.add(
                    one.isFirst()
                            ? new AftermathCommand.NoteRefusedRefund(one.id())
                            : new CancelReservation(one.id(), "", false, List.of()));
        }
        committed.byEnd.due(deadlines, DUE_MAX).forEach(one -> due.add(new EndDraft(one.id())));
        List<Night.Id> unpacked = committed.nights.unpacked();
        if (!unpacked.isEmpty()) {
            due.add(new PackNights(unpacked));
        }
        committed
                .agenda
                .releases(deadlines, DUE_MAX)
                .map(StayCommand.ReleaseCardMoney::new)
                .forEach(due::add);
        committed
                .agenda
                .retries(deadlines, DUE_MAX)
                .map(StayCommand.RetryOpenRefunds::new)
                .forEach(due::add);
        committed
                .agenda
                .bills(deadlines, DUE_MAX)
                .map(BillCommand.TendBill::new)
                .forEach(due::add);
        due.addAll(committed.archive().due(deadlines));
        return due;
    }
}
