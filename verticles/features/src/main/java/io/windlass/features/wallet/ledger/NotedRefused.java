package io.windlass.features.wallet.ledger;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * A transfer with a note was refused permanently; it touches no account.
 *
 * @param cause the command
 * @param denial the reason for the refusal
 */
@Message(value = 0x0197, format = Crossings.FORMAT)
public record NotedRefused(NotedTransfer cause, Denial denial) implements TransferEvent {
    @Override
    public void evolve(Wallets state, Moment moment) {
        state.decide(cause.transfer().decided(moment));
    }

    @Override
    public Answer answer(Wallets state, Moment moment) {
        return Refusal.of(TRANSFERS, cause.transfer(), denial, state, moment);
    }

    @Override
    public NotedTransfer cause(Wallets state) {
        return cause;
    }

    @Override
    public Transfer transfer(Wallets state) {
        return cause.transfer();
    }

    @Override
    public Document document(Wallets state, Moment moment) {
        return WalletDocuments.refused(cause.transfer(), denial.why(), state, moment);
    }

    @Override
    public Phases phases(Moment moment) {
        return Phases.local(moment, Optional.of(denial.why()));
    }

    @Override
    public Optional<Denial> denied() {
        return Optional.of(denial);
    }
}
