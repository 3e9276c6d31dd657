package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.CrossingCommand;
import io.windlass.features.wallet.tcc.OpenGroup;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.List;
import java.util.Optional;

/**
 * Places a hold for a receiver in another partition, which books the amount as incoming:
 *
 * <pre>
 *   payer's partition                     receiver's partition
 *   HoldTried      held    --TryBranch-->   BranchTried   incoming, or refused
 *   HoldAnswered
 *   HoldCaptured, HoldVoided, HoldExpired
 *                          --PayBranch-->   BranchPaid    credited or released
 * </pre>
 *
 * @param hold the request
 * @param partition the receiver's partition
 * @param isAwaited whether the client waits for the final outcome
 */
@Message(value = 0x011B, format = 2)
public record HoldAcross(PlaceHold hold, int partition, boolean isAwaited) implements CrossingCommand, Spending {
    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        return hold.order().decideEarly(state, moment).orElseGet(() -> decideNew(state));
    }

    private Outcome<Wallets> decideNew(Wallets state) {
        Transfer order = hold.order();
        AccountView source = state.debited();
        if (!state.view(order.from().name(), source)) {
            return refuse(new Denial(WalletRejection.SOURCE_NOT_FOUND, 0));
        }
        if (order.to().text().isEmpty()) {
            return refuse(new Denial(WalletRejection.DESTINATION_NOT_FOUND, 0));
        }
        Optional<WalletRejection> no = Transfer.refusalToHold(source, order.amount(), order.currency());
        if (no.isPresent()) {
            return refuse(Denial.of(no.get(), source));
        }
        Optional<Unavailable> full = Crossings.refusal(state.channels(), partition);
        if (full.isPresent()) {
            return Outcome.answered(full.get());
        }
        Posting from = Posting.of(state, source, 0, order.amount(), 0);
        return Outcome.logged(new HoldTried(this, Optional.empty(), List.of(from)));
    }

    private Outcome<Wallets> refuse(Denial denial) {
        return Outcome.logged(new HoldTried(this, Optional.of(denial), List.of()));
    }

    @Override
    public Growth growth(Wallets decided) {
        return hold.growth(decided);
    }

    @Override
    public long touch(Wallets state) {
        return hold.touch(state);
    }

    @Override
    public Optional<Answer> mismatch(Wallets state, Event<Wallets> first, Moment moment) {
        return hold.mismatch(state, first, moment);
    }

    OpenGroup.Id id() {
        return OpenGroup.Id.of(hold.order());
    }

    @Override
    public Key outcomeKey() {
        return Key.of(id().account(), id().group());
    }

    @Override
    public List<Transfer> spent() {
        return hold.spent();
    }

    @Override
    public int bytes() {
        return hold.bytes();
    }
}
