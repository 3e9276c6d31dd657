package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;

/**
 * Moves money for another feature, as a client's transfer would.
 *
 * @param arrival identifies the channel message
 * @param answer the number of the orderer's command that takes the outcome
 * @param subject a correlation id, returned with the outcome
 * @param transfer the request
 * @param partition the partition of the destination account
 */
@Message(value = 0x0170, format = 2)
public record OrderTransfer(Arrival arrival, int answer, String subject, Transfer transfer, int partition)
        implements WalletCommand, Spending, ChannelCommand<Wallets> {
    static final Unavailable UNHEARD =
            new Unavailable(Unavailable.Reason.OVERLOADED, "the orderer has yet to take a refusal");

    boolean isQuiet() {
        return (answer & TransferOrder.QUIET) != 0;
    }

    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        Outcome<Wallets> outcome = ChannelCommand.super.decide(state, moment);
        return isQuiet()
                        && outcome instanceof Outcome.Answered<Wallets>
                        && !state.channels().delivery(arrival.from()).getAsBoolean()
                ? Outcome.answered(UNHEARD)
                : outcome;
    }

    @Override
    public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
        if (!state.hasCurrency(transfer.currency())) {
            return ChannelCommand.early("the currency");
        }
        if (transfer.note().owner().isPresent() && transfer.amount() > new OwnedTransfers(state).rest(transfer)) {
            return Outcome.logged(
                    new TransferOrdered(this, false, WalletRejection.REVERSAL_EXCEEDS_ORIGINAL.number(), 0));
        }

        Outcome<Wallets> outcome = transfer.decideEarly(state, moment).orElseGet(() -> decideNew(state, moment));
        if (outcome instanceof Outcome.Logged<Wallets> logged) {
            TransferOrdered ordered = TransferOrdered.with(this, logged.events().get(0));
            // The last event makes the answer, which must not acknowledge a quiet order that was refused.
            return ordered.isUnheard() ? Outcome.logged(ordered) : logged.behind(ordered);
        }
        boolean isLater =
                outcome instanceof Outcome.Answered<Wallets> answered && answered.answer() instanceof Unavailable;
        return isLater ? outcome : Outcome.logged(TransferOrdered.withUsedId(this));
    }

    @Override
    public long touch(Wallets state) {
        return transfer.touch(state);
    }

    @Override
    public long touchBehind(Wallets state) {
        return transfer.touchBehind(state);
    }

    /** An order arrives once, so it may use the home stripe of a striped account. */
    private Outcome<Wallets> decideNew(Wallets state, Moment moment) {
        if (partition != moment.partition()) {
            return new TransferAcross(transfer, partition, false).decideNew(state, moment);
        }
        return transfer.note().isEmpty() ? transfer.decideNew(state) : new NotedTransfer(transfer).decideNew(state);
    }

    @Override
    public List<Transfer> spent() {
        return List.of(transfer);
    }
}
