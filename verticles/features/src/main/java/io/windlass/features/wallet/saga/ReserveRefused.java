package io.windlass.features.wallet.saga;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Phases;
import io.windlass.features.wallet.ledger.Refusal;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * The source's partition permanently refused a cross-partition transfer; it touches no account:
 * command | rejection u8 | available u64.
 *
 * @param cause the command
 * @param rejection the reason for the refusal
 * @param available the source's available balance in minor units if funds were insufficient,
 *     otherwise 0
 */
@Message(value = 0x018B, format = Crossings.FORMAT)
public record ReserveRefused(TransferAcross cause, WalletRejection rejection, long available) implements TransferEvent {
    @Override
    public void write(Sink sink) {
        cause.write(sink);
        sink.u8(rejection.loggedCode()).u64(available);
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        state.decide(cause.transfer().decided(moment));
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return Refusal.of(cause.transfer(), rejection, available, state, moment);
    }

    @Override
    public TransferAcross cause(Wallets state) {
        return cause;
    }

    @Override
    public Transfer transfer(Wallets state) {
        return cause.transfer();
    }

    @Override
    public Document document(Wallets state, Moment moment) {
        return WalletDocuments.refused(cause.transfer(), rejection, state, moment);
    }

    @Override
    public Phases phases(Moment moment) {
        return SagaPhases.refused(moment, rejection);
    }

    static ReserveRefused read(Source source) {
        TransferAcross cause = TransferAcross.read(source);
        return new ReserveRefused(cause, WalletRejection.ofLogged(source.u8()), source.u64());
    }

    @Override
    public Optional<Denial> denied() {
        return Optional.of(new Denial(rejection, available));
    }
}
