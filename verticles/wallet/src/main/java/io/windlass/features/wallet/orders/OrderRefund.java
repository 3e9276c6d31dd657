package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.RefundedPayment;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/**
 * Refunds the payment of a stay, unless its reversed sum is news to the stay: see {@link TransferOutcome#reversed}.
 *
 * @param returned the minor units of the payment that the stay knows to have gone back
 */
@Message(value = 0x0172, format = 5)
public record OrderRefund(OrderTransfer order, Reversal.Id payment, long returned)
        implements WalletCommand, Spending, ChannelCommand<Wallets> {
    @Override
    public Arrival arrival() {
        return order.arrival();
    }

    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        RefundedPayment sums = sums(state);
        if (state.reversals().of(payment).newest().stream()
                .anyMatch(part -> state.begun(sums.hotel(), part.id().value()) != 0)) {
            return ChannelCommand.early("the outcome of a reversal");
        }
        long unreported = sums.reversed() - sums.reported();
        if (unreported != 0) {
            return new Outcome.Logged<>(List.of(
                    new RefundCounted(this, unreported, 0),
                    new TransferOrdered(order, false, WalletRejection.REVERSAL_EXCEEDS_ORIGINAL.number(), unreported)));
        }

        long refunded = returned - sums.reported() + order.transfer().amount();
        RefundCounted counted = new RefundCounted(this, 0, refunded - sums.refunded());
        Outcome<Wallets> outcome = order.decideNext(state, moment);
        return outcome instanceof Outcome.Logged<Wallets> logged ? logged.behind(counted) : outcome;
    }

    private RefundedPayment sums(Wallets state) {
        return new RefundedPayment(
                state.reversals(), payment, order.transfer().from().name());
    }

    @Override
    public long touch(Wallets state) {
        return order.touch(state);
    }

    @Override
    public long touchBehind(Wallets state) {
        return order.touchBehind(state);
    }

    @Override
    public List<Transfer> spent() {
        return order.spent();
    }

    /** The sums of a {@link RefundedPayment} have changed by these amounts. A {@link TransferOrdered} follows. */
    @Message(value = 0x01F2, format = 5)
    public record RefundCounted(OrderRefund cause, long reported, long refunded) implements RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            cause.sums(state).add(cause.order.transfer().id(), reported, refunded);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return Answer.done();
        }
    }
}
