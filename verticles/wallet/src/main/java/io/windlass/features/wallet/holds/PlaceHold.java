package io.windlass.features.wallet.holds;

import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Posting;
import io.windlass.features.wallet.ledger.Remark;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Reserves money for a later payment.
 *
 * @param order the payment; without a receiver if a capture is to name it
 * @param seconds the lifetime of the hold, or 0 for no expiry
 */
@Message(value = 0x0110, format = 2)
public record PlaceHold(Transfer order, long seconds) implements WalletCommand, Spending, IdempotentCommand<Wallets> {
    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        return order.decideEarly(state, moment).orElseGet(() -> decideNew(state));
    }

    private Outcome<Wallets> decideNew(Wallets state) {
        AccountView source = state.debited();
        AccountView destination = state.credited();
        if (!state.view(order.from().name(), source)) {
            return refuse(new Denial(WalletRejection.SOURCE_NOT_FOUND, 0));
        }
        boolean hasReceiver = !order.to().text().isEmpty();
        if (hasReceiver && !state.view(order.to().name(), destination)) {
            return refuse(new Denial(WalletRejection.DESTINATION_NOT_FOUND, 0));
        }
        long amount = order.amount();
        Optional<WalletRejection> no = hasReceiver
                ? Transfer.refusal(source, destination, amount, order.currency())
                        .or(() -> Transfer.overflow(source.held(), amount))
                        .or(() -> Transfer.overflow(destination.incoming(), amount))
                : Transfer.refusalToHold(source, amount, order.currency());
        if (no.isPresent()) {
            return refuse(Denial.of(no.get(), source));
        }
        return Outcome.logged(new HoldEvent.HoldPlaced(
                this,
                Posting.of(state, source, 0, amount, 0),
                hasReceiver ? Optional.of(Posting.of(state, destination, 0, 0, amount)) : Optional.empty()));
    }

    private Outcome<Wallets> refuse(Denial denial) {
        return Outcome.logged(new HoldEvent.HoldRefused(this, denial));
    }

    @Override
    public Growth growth(Wallets decided) {
        return Growth.CHANGE;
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
    public Optional<Answer> mismatch(Wallets state, Event<Wallets> first, Moment moment) {
        Differences differs = new Differences();
        Optional<PlaceHold> other = first instanceof HoldEvent event ? event.placing() : Optional.empty();
        if (other.isPresent()) {
            order.compare(state, other.get().order, differs).compare("expires_in", seconds, other.get().seconds);
        } else {
            differs.add(Transfer.OPERATION);
        }
        return WalletDocuments.mismatch(order.instance(HoldEvent.HOLDS), differs, moment);
    }

    @Override
    public List<Transfer> spent() {
        return List.of(order);
    }

    Optional<Remark> remark() {
        return Remark.of(
                order.note().description(),
                order.note().metadata(),
                order.note().reference());
    }

    @Override
    public int bytes() {
        return order.bytes();
    }
}
