package io.windlass.features.wallet.ledger;

import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.IdempotentCommand;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * A transfer within one partition that has a description or metadata, or is a reversal.
 *
 * @param transfer with a note
 */
@Message(value = 0x0114, format = 2)
public record NotedTransfer(Transfer transfer) implements WalletCommand, Spending, IdempotentCommand<Wallets> {
    @Override
    public boolean isBatchable() {
        return true;
    }

    @Override
    public int bytes() {
        return transfer.bytes();
    }

    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        return transfer.decideRouted(state, moment).orElseGet(() -> decideNew(state));
    }

    /** Decides a transfer whose id is known to be unused. */
    public Outcome<Wallets> decideNew(Wallets state) {
        NotedTransfer wanted = new NotedTransfer(state.reversals().whole(Debit.swept(transfer, state)));
        AccountView source = state.debited();
        AccountView destination = state.credited();
        if (!state.view(transfer.from().name(), source)) {
            return refuse(wanted, new Denial(WalletRejection.SOURCE_NOT_FOUND, 0));
        }
        if (!state.view(transfer.to().name(), destination)) {
            return refuse(wanted, new Denial(WalletRejection.DESTINATION_NOT_FOUND, 0));
        }
        long amount = wanted.transfer.amount();
        Optional<WalletRejection> no = Transfer.foremost(
                        Debit.refusal(source, amount, transfer.currency(), transfer.note(), false),
                        Transfer.refusalToTake(destination, amount, transfer.currency()))
                .or(() -> state.reversals().refusal(wanted.transfer));
        return no.isPresent() ? refuse(wanted, Denial.of(no.get(), source)) : Outcome.logged(wanted.moved(state));
    }

    /** The event between the accounts that the two views of {@code state} show. */
    public TransferNoted moved(Wallets state) {
        return new TransferNoted(
                this,
                Posting.of(state, state.debited(), -transfer.amount(), 0, 0),
                Posting.of(state, state.credited(), transfer.amount(), 0, 0));
    }

    private static Outcome<Wallets> refuse(NotedTransfer wanted, Denial denial) {
        return Outcome.logged(new NotedRefused(wanted, denial));
    }

    @Override
    public long touch(Wallets state) {
        return transfer.touch(state);
    }

    @Override
    public long touchBehind(Wallets state) {
        return transfer.touchBehind(state);
    }

    @Override
    public Optional<Answer> mismatch(Wallets state, Event<Wallets> first, Moment moment) {
        return transfer.mismatch(state, first, moment);
    }

    @Override
    public List<Transfer> spent() {
        return List.of(transfer);
    }
}
