package io.windlass.features.wallet.ledger;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** The payer's partition has refused a single transfer permanently. */
public interface RefusalEvent extends TransferEvent {
    Denial denial();

    @Override
    default void evolve(Wallets state, Moment moment) {
        state.decide(transfer(state).decided(moment));
    }

    @Override
    default Answer answer(Wallets state, Moment moment) {
        return Refusal.of(TRANSFERS, transfer(state), denial(), state, moment);
    }

    @Override
    default Document document(Wallets state, Moment moment) {
        return WalletDocuments.refused(transfer(state), denial().why(), state, moment);
    }

    @Override
    default Phases phases(Moment moment) {
        return Phases.local(moment, Optional.of(denial().why()));
    }

    @Override
    default Optional<Denial> denied() {
        return Optional.of(denial());
    }
}
