package io.windlass.features.wallet.history;

import io.windlass.base.wire.Timestamps;
import io.windlass.features.wallet.history.AccountTrail.Stop;
import io.windlass.features.wallet.ledger.Currency;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.CreditDecided;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.rule.Event;
import java.util.List;
import java.util.Optional;

/**
 * An event as the statement of an account shows it.
 *
 * @param version of the account after the event
 * @param logged the event with its log position and time
 * @param before the posted balance before it
 * @param after the posted balance after it
 */
record StatementRow(long version, LoggedEvents.Logged<Wallets> logged, long before, long after) {
    /** The row of an event; {@code earlier} is the account's event before it, if there is one. */
    static StatementRow of(Stop stop, Optional<Stop> earlier) {
        long before = earlier.map(stopBefore -> stopBefore.step().posted()).orElse(0L);
        return new StatementRow(stop.version(), stop.logged(), before, stop.step().posted());
    }

    /** Whether it belongs to a statement: it has moved money, or opened the account. */
    boolean isShown() {
        return before != after || version == 1;
    }

    /** Renders the row from the perspective of {@code accountId}. */
    Document document(String accountId, Currency currency, Wallets state) {
        return withBalance(movement(accountId, currency, state), currency.format(after));
    }

    /** Completes a {@link #movement}. */
    static Document withBalance(Document movement, String balanceAfter) {
        return out -> {
            movement.write(out);
            out.text("balance_after", balanceAfter);
        };
    }

    /** The row without its balance, which for a striped account is that of all stripes. */
    Document movement(String accountId, Currency currency, Wallets state) {
        List<Movement> moved = movements(accountId, state);
        Optional<String> id = moved.stream().findFirst().map(one -> one.id().words());
        List<String> others = moved.stream().map(Movement::counterparty).distinct().toList();
        Optional<String> counterparty =
                others.size() == 1 ? Optional.of(others.get(0)) : Optional.empty();
        // Cannot overflow: one event moves at most 2^63-1.
        long change = after - before;
        return out -> {
            out.text("position", logged.moment().position());
            out.text("time", Timestamps.format(logged.moment().timeNanos()));
            out.text("type", logged.name());
            textOrNull(out, "transaction_id", id);
            textOrNull(out, "counterparty", counterparty);
            out.text("amount", currency.format(Math.abs(change)));
            out.text("direction", change < 0 ? "debit" : "credit");
        };
    }

    /** The event's movements on this account. */
    private List<Movement> movements(String accountId, Wallets state) {
        Event<Wallets> event = logged.event();
        List<Movement> all =
                event instanceof PostingEvent
                        ? Movement.of(event, state)
                        : transfer(event, state)
                                .map(moved -> Movement.pair(moved, true))
                                .orElse(List.of());
        return all.stream().filter(one -> one.account().equals(accountId)).toList();
    }

    private static Optional<Transfer> transfer(Event<Wallets> event, Wallets state) {
        if (event instanceof CreditDecided credit) {
            return Optional.of(credit.cause().transfer());
        }
        return event instanceof TransferEvent transfer
                ? Optional.of(transfer.transfer(state))
                : Optional.empty();
    }

    static void textOrNull(DocumentWriter out, String name, Optional<String> text) {
        text.ifPresentOrElse(value -> out.text(name, value), () -> out.absent(name));
    }
}
