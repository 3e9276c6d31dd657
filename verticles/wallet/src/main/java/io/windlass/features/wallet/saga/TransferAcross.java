package io.windlass.features.wallet.saga;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Debit;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.LastingCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import io.windlass.kernel.table.Key;
import java.util.List;
import java.util.Optional;

/**
 * Moves money to an account in another partition: transfer | partition u32 | awaited u8.
 *
 * <p>The money is held at the source until the other partition replies, and is then settled or
 * released. Nothing that was posted is ever taken back.
 *
 * <p>The steps are logged as the events of {@code features.wallet.runs}.
 *
 * @param transfer the request
 * @param partition the partition of the destination account
 * @param isAwaited whether the client waits for the final outcome
 */
@Message(value = 0x0109, format = 2)
public record TransferAcross(Transfer transfer, int partition, boolean isAwaited)
        implements WalletCommand, Spending, LastingCommand<Wallets> {
    @Override
    public void write(Sink sink) {
        transfer.write(sink);
        sink.u32(partition).u8(isAwaited ? 1 : 0);
    }

    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        return transfer.decideRouted(state, moment).orElseGet(() -> decideNew(state, moment));
    }

    /** Decides a well-formed transfer whose id is new. */
    public Outcome<Wallets> decideNew(Wallets state, Moment moment) {
        AccountView source = state.debited();
        if (!state.view(transfer.from().name(), source)) {
            return Outcome.logged(refusal(new Denial(WalletRejection.SOURCE_NOT_FOUND, 0)));
        }
        Transfer wanted = state.reversals().whole(Debit.swept(transfer, state));
        long amount = wanted.amount();
        Optional<WalletRejection> no = Debit.refusal(source, amount, transfer.currency(), transfer.note(), true)
                .or(() -> state.reversals().refusal(wanted));
        if (no.isPresent()) {
            return Outcome.logged(
                    new TransferAcross(wanted, partition, isAwaited).refusal(Denial.of(no.get(), source)));
        }
        Optional<Unavailable> full = state.crossings().refusal(partition);
        if (full.isPresent()) {
            return Outcome.answered(full.get());
        }
        return Outcome.preferring(
                state.crossing(wanted, /* isTried= */ false, partition, moment),
                state.legacyCrossing(wanted, partition, isAwaited));
    }

    /** The event that refuses it. */
    public WalletEvent refusal(Denial denial) {
        return new ReserveRefused(this, denial.why(), denial.available());
    }

    @Override
    public long touch(Wallets state) {
        return transfer.touch(state);
    }

    @Override
    public long touchBehind(Wallets state) {
        return state.touchAccount(transfer.from().name());
    }

    @Override
    public Optional<Answer> mismatch(Wallets state, Event<Wallets> first, Moment moment) {
        return transfer.mismatch(state, first, moment);
    }

    @Override
    public Key outcomeKey() {
        return Key.of(transfer.from().name(), transfer.id().value());
    }

    @Override
    public boolean isOpen(Wallets committed) {
        return committed.begun(transfer.from().name(), transfer.id().value()) != 0;
    }

    public static TransferAcross read(Source source) {
        return new TransferAcross(Transfer.read(source), source.u32(), source.u8() != 0);
    }

    @Override
    public List<Transfer> spent() {
        return List.of(transfer);
    }
}
