package io.windlass.features.wallet.accounts;

import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Width;
import io.windlass.kernel.rule.Differences;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * A change of the currency registry, which is copied to all partitions; it belongs to no tenant.
 *
 * <p>The group's lowest partition numbers the changes, the others accept only the next number.
 */
public sealed interface CurrencyCommand extends WalletCommand {
    /**
     * Adds a custom currency.
     *
     * @param change the change number, or 0 to assign the next one
     * @param scale decimal places, 0 to 9
     * @param code capitals and digits
     * @param name the display name
     */
    @Message(value = 0x0107, format = 1)
    record RegisterCurrency(long change, @Width(1) int scale, String code, String name) implements CurrencyCommand {
        private static final int COUNT_MAX = 4_096;

        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            long next = state.registry().number() + 1;
            if (state.registry().edition() == 0 || change > next) {
                return Outcome.answered(new Unavailable(
                        Unavailable.Reason.STARTING, "an earlier change of the currencies has not arrived here yet"));
            }
            Optional<Currency> existing = state.findCurrency(code);
            if (existing.isPresent()) {
                Currency row = existing.get();
                Differences differs =
                        new Differences().compare("scale", row.scale(), scale).compare("name", state.nameOf(row), name);
                return differs.isEmpty()
                        ? Outcome.answered(Answer.done(CurrencyDocument.of(row, name)))
                        : WalletCommand.refused(WalletRejection.CURRENCY_EXISTS_DIFFERENT, differs::write);
            }
            if (change != 0 && change != next) {
                return WalletCommand.refused(WalletRejection.CURRENCY_EXISTS_DIFFERENT);
            }
            if (state.currencyCount() >= COUNT_MAX) {
                return WalletCommand.refused(WalletRejection.CURRENCIES_EXHAUSTED);
            }
            return Outcome.logged(
                    new CurrencyEvent.CurrencyRegistered(next, state.currencyCount() + 1, scale, code, name));
        }
    }

    /**
     * Adopts an edition of ISO 4217. Every partition starts with this command.
     *
     * @param edition from 1
     */
    @Message(value = 0x0108, format = 1)
    record AdoptEdition(@Width(2) int edition) implements CurrencyCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            if (state.registry().edition() >= edition) {
                return Outcome.answered(Answer.done(WalletDocuments.edition(edition)));
            }
            if (edition > Iso4217.NEWEST) {
                return Outcome.answered(
                        new Unavailable(Unavailable.Reason.STARTING, "this build does not know the edition"));
            }
            return Outcome.logged(
                    new CurrencyEvent.EditionAdopted(state.registry().number() + 1, edition));
        }
    }
}
