package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.accounts.AccountEvent;
import io.windlass.features.wallet.history.AccountTrail.Stop;
import io.windlass.features.wallet.holds.BranchPaid;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.query.LoggedEvents;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * An event as the statement of an account shows it.
 *
 * @param version of the account after the event; 0 if it is not known
 * @param logged the event with its log position and time
 * @param before the posted balance before it
 * @param after the posted balance after it
 */
record StatementRow(long version, LoggedEvents.Logged<Wallets> logged, long before, long after) {
    /**
     * A line of a statement: a movement, or an event as a whole.
     *
     * @param change of the posted balance
     * @param head the members before the balance, which for a striped account is that of all
     *     stripes
     * @param tail the members behind it
     */
    record Line(long change, Document head, Document tail) {
        Document document(String balanceAfter) {
            return out -> {
                head.write(out);
                out.text("balance_after", balanceAfter);
                tail.write(out);
            };
        }
    }

    /** The row of an event; {@code earlier} is the account's event before it, if there is one. */
    static StatementRow of(Stop stop, Optional<Stop> earlier) {
        long before = earlier.map(stopBefore -> stopBefore.step().posted()).orElse(0L);
        return new StatementRow(
                stop.version(), stop.logged(), before, stop.step().posted());
    }

    /** Whether it belongs to the statement of {@code account}: it has moved money, or opened it. */
    boolean isShown(Id128 account) {
        return before != after
                || version == 1
                || Movement.shares(logged.event()).stream()
                        .anyMatch(share -> share.account().equals(account));
    }

    /** One line for each movement of the account, or that of its opening. */
    List<Line> lines(String accountId, Currency currency, Wallets state) {
        List<Movement> all = movements(accountId, state);
        // A group of format 2 keeps the one row that its release has shown.
        boolean isOldGroup = all.size() > 1
                && all.stream().noneMatch(one -> one.transfer().note().hasDetails());
        return version == 1 || isOldGroup
                ? List.of(whole(accountId, currency, state))
                : all.stream()
                        .map(moved -> line(moved.change(accountId), List.of(moved), accountId, currency))
                        .toList();
    }

    /** The event as one line, with the sum of its movements. */
    Line whole(String accountId, Currency currency, Wallets state) {
        List<Movement> moved = movements(accountId, state);
        if (moved.isEmpty() && logged.event() instanceof TransferEvent step && !step.isGroup()) {
            moved = List.of(new Movement(step.transfer(state), 0, Direction.DEBIT));
        }
        // Cannot overflow: one event moves at most 2^63-1.
        return line(after - before, moved, accountId, currency);
    }

    private List<Movement> movements(String accountId, Wallets state) {
        return Movement.posted(logged.event(), state).stream()
                .filter(moved -> moved.change(accountId) != 0)
                .toList();
    }

    private Line line(long change, List<Movement> moved, String accountId, Currency currency) {
        Optional<Movement> first = moved.stream().findFirst();
        List<String> others = moved.stream()
                .map(one -> one.counterparty(accountId))
                .distinct()
                .toList();
        Note note = first.map(one -> one.transfer().note()).orElse(Note.NONE);
        Document head = out -> {
            WalletDocuments.moment(out, logged.moment());
            out.text("type", logged.name());
            WalletDocuments.textOrNull(
                    out, "transaction_id", first.map(one -> one.transfer().id().words()));
            WalletDocuments.textOrNull(
                    out, "counterparty", others.size() == 1 ? Optional.of(others.get(0)) : Optional.empty());
            out.text("amount", currency.format(Math.abs(change)));
            out.text("direction", change < 0 ? "debit" : "credit");
        };
        return new Line(change, head, out -> {
            out.text("description", note.description());
            out.number("leg", first.map(Movement::leg).orElse(0));
            WalletDocuments.textOrNull(out, "value_date", note.valueDate().map(LocalDate::toString));
            out.text("kind", kind(change, note));
            WalletDocuments.textOrNull(out, "reference", note.reference());
        });
    }

    /** The business kind of a line, whichever protocol has posted it. */
    private String kind(long change, Note note) {
        if (logged.event() instanceof AccountEvent) {
            return version == 1 ? "opening" : "change";
        }
        if (change == 0 && Movement.shares(logged.event()).isEmpty()) {
            return "reservation";
        }
        if (note.original().isPresent()) {
            return "reversal";
        }
        return !note.holdId().isEmpty() || logged.event() instanceof BranchPaid ? "capture" : "transfer";
    }
}
