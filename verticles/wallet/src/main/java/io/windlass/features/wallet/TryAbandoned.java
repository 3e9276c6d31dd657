package io.windlass.features.wallet;

import io.windlass.features.wallet.holds.PartTried;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.BranchTried;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.TryEvent;
import io.windlass.kernel.record.DescribedEvent;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/**
 * A try can wait no longer for money in flight, and tells its coordinator that the failure is passing.
 *
 * @param branch the refusal that holds for now, unless {@code part} is
 */
@Message(value = 0x01BE, format = 5)
record TryAbandoned(Optional<BranchTried> branch, Optional<PartTried> part) implements DescribedEvent<Wallets> {
    static TryAbandoned of(Event<Wallets> refusal) {
        return refusal instanceof BranchTried tried
                ? new TryAbandoned(Optional.of(tried), Optional.empty())
                : new TryAbandoned(Optional.empty(), Optional.of((PartTried) refusal));
    }

    @Override
    public void evolve(Wallets state, Moment moment) {
        Optional<FailedLeg> passing = refusal().failure().map(FailedLeg::asPassing);
        branch.ifPresent(one -> new BranchTried(one.cause(), passing, one.postings()).evolve(state, moment));
        part.ifPresent(one -> new PartTried(one.cause(), passing, one.reserved()).evolve(state, moment));
    }

    @Override
    public Command<Wallets> cause(Wallets state) {
        return DeferredTry.causeOfWait(refusal().cause(), DeferredTry.ResumeTry.GIVE_WAY, state);
    }

    private TryEvent refusal() {
        return branch.isPresent() ? branch.get() : part.orElseThrow();
    }
}
