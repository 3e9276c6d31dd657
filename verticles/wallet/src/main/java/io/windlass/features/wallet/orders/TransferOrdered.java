package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * Another feature has ordered a transfer. The next event records the result, unless its id was used
 * before or a quiet order is refused.
 *
 * @param isOpen whether another partition has to do its part, so that the outcome comes later
 * @param refusal the rejection number, or 0
 * @param available the source's available balance if funds were insufficient
 */
@Message(value = 0x01F0, format = Crossings.FORMAT)
public record TransferOrdered(OrderTransfer cause, boolean isOpen, int refusal, long available)
        implements WalletEvent, RecordEvent<Wallets> {
    /** Creates the event that precedes {@code next}, the result of the order. */
    static TransferOrdered with(OrderTransfer cause, Event<Wallets> next) {
        Optional<Denial> denial = next instanceof WalletEvent result ? result.denied() : Optional.empty();
        return denial.map(no -> new TransferOrdered(cause, false, no.why().number(), no.available()))
                .orElseGet(() -> new TransferOrdered(cause, next instanceof RunEvent, 0, 0));
    }

    /** The event of an order under an id that a client has used. */
    static TransferOrdered withUsedId(OrderTransfer cause) {
        return new TransferOrdered(cause, false, WalletRejection.IDEMPOTENCY_MISMATCH.number(), 0);
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        state.channels().receive(cause.arrival());
        Ordered order = Ordered.of(cause);
        if (isOpen) {
            OpenOrders.of(state).keep(order);
        } else if (refusal != 0 || !cause.isQuiet()) {
            order.tell(state.channels(), moment, refusal, available, moment.sequence() + 1);
        }
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return isUnheard() ? OrderTransfer.UNHEARD : Answer.done();
    }

    boolean isUnheard() {
        return refusal != 0 && cause.isQuiet();
    }
}
