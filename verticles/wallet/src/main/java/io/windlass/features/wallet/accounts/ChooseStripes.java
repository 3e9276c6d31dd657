package io.windlass.features.wallet.accounts;

import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.field.FieldType;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Opens an account unless it exists, and says if the first split stripes it.
 *
 * @param isFinal whether the group has several partitions. The command then opens only an account without stripes, and
 *     refuses to contradict an earlier choice
 */
@Message(value = 0x0138, format = 5)
public record ChooseStripes(OpenAccount opening, boolean isStriped, boolean isFinal)
        implements WalletCommand, AddsRows {
    private static final Malformed NO_ROOM = new Malformed(
            FieldType.INVALID_FIELD,
            WalletFields.STRIPED.name(),
            Stripes.COUNT_MAX + " accounts are striped already: send \"striped\": false");

    @Override
    public Growth growth(Wallets decided) {
        return opening.growth(decided);
    }

    @Override
    public int bytes() {
        return opening.bytes();
    }

    @Override
    public Outcome<Wallets> decide(Wallets state, Moment moment) {
        Optional<WalletAccount> existing = state.find(opening.tenant(), opening.accountId());
        if (isFinal && isStriped && existing.isEmpty() && state.stripes().count() >= Stripes.COUNT_MAX) {
            return Outcome.answered(NO_ROOM);
        }
        if (isFinal && (isStriped || existing.isPresent())) {
            return existing.filter(account -> state.stripes().contradicts(account.profile(), isStriped))
                            .isPresent()
                    ? WalletCommand.refused(
                            WalletRejection.ACCOUNT_EXISTS_DIFFERENT, new Differences().add("striped")::write)
                    : Outcome.answered(Answer.done());
        }
        Outcome<Wallets> plain = opening.decide(state, moment);
        long handle = existing.map(account -> account.profile().handle())
                .orElseGet(() -> state.nextHandle(opening.tenant(), opening.accountId()));
        if (state.stripes().isDeclined(handle) != isStriped) {
            return plain;
        }
        StripesChosen chosen = new StripesChosen(new NoteStripes(handle, isStriped));
        if (plain instanceof Outcome.Logged<Wallets> logged) {
            return new Outcome.Logged<>(List.of(chosen, logged.events().get(0)));
        }
        return plain instanceof Outcome.Answered<Wallets> same && same.answer() instanceof Answer.Accepted
                ? Outcome.logged(chosen)
                : plain;
    }

    /** The choice alone, for the account with {@code handle}, which exists or is opened by the next event. */
    @Message(value = 0x0139, format = 5)
    public record NoteStripes(long handle, boolean isStriped) implements WalletCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            return state.stripes().isDeclined(handle) == isStriped
                    ? Outcome.logged(new StripesChosen(this))
                    : Outcome.answered(Answer.done());
        }
    }

    /** The choice has changed. */
    @Message(value = 0x01B8, format = 5)
    public record StripesChosen(NoteStripes cause) implements RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            state.stripes().choose(cause.handle, cause.isStriped);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return state.view(cause.handle, state.debited())
                    ? Answer.done(WalletDocuments.account(state, state.account(cause.handle), moment))
                    : Answer.done();
        }
    }
}
