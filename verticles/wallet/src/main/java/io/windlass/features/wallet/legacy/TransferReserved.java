package io.windlass.features.wallet.legacy;

import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.Touched;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.saga.Begun;
import io.windlass.features.wallet.saga.SagaPhases;
import io.windlass.features.wallet.saga.Sagas;
import io.windlass.features.wallet.saga.TransferAcross;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;

/**
 * The amount of a cross-partition transfer was reserved at its source.
 *
 * @param cause the command
 * @param from the source account after the event
 */
@Message(value = 0x018A, format = Crossings.FORMAT)
public record TransferReserved(TransferAcross cause, Touched from) implements TransferEvent {
    private static final int USUAL_BYTES = 96;

    /** The event that format 2 logged for {@code cause}, whose source is in {@link Wallets#debited}. */
    public static TransferReserved of(TransferAcross cause, Wallets state) {
        AccountView source = state.debited();
        long held = source.held() + cause.transfer().amount();
        return new TransferReserved(cause, Touched.of(state, source, source.posted(), held));
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        Transfer transfer = cause.transfer();
        state.touch(from, moment.sequence());
        state.reversals().give(transfer, moment);
        Sink bytes = new Sink(USUAL_BYTES);
        transfer.write(bytes);
        Sagas.of(state)
                .begin(transfer.from().name(), transfer.id().value(), bytes.toBytes(), cause.partition(), moment);
        state.channels()
                .send(
                        moment,
                        ChannelAddress.of(cause.partition(), Crossings.SYSTEM),
                        arrival -> new CreditTransfer(arrival, transfer));
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return new Answer.Accepted(
                Answer.Success.PENDING, new Begun(cause.transfer().id(), moment));
    }

    @Override
    public TransferAcross cause(Wallets state) {
        return new TransferAcross(transfer(state), cause.partition(), cause.isAwaited());
    }

    @Override
    public Transfer transfer(Wallets state) {
        return from.complete(cause.transfer(), state);
    }

    @Override
    public Document document(Wallets state, Moment moment) {
        return WalletDocuments.pending(transfer(state), state, moment);
    }

    @Override
    public Phases phases(Moment moment) {
        return SagaPhases.begun(moment, cause.partition());
    }
}
