package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * Releases the remainder of an expired hold. Captures are already refused from the deadline on, so
 * this only updates the balances.
 *
 * @param hold the hold
 */
@Message(value = 0x0113, format = 2)
public record ExpireHold(Hold.Id hold) implements WalletCommand, FreesSpace {
    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        Optional<Hold> found = Holds.of(state).find(hold).filter(one -> one.isOver(moment));
        return found.isPresent()
                ? Outcome.logged(new HoldEvent.HoldExpired(this, Release.of(state, found.get())))
                : Outcome.answered(Answer.done());
    }
}
