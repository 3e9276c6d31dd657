package io.windlass.features.wallet.accounts;

import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.money.Registry;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.Width;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** A numbered change of the currency registry. */
public sealed interface CurrencyEvent extends WalletEvent {

    /**
     * A custom currency was registered.
     *
     * @param change number of the change
     * @param number of the currency
     * @param scale decimal places
     * @param code capitals and digits
     * @param name the display name
     */
    @Message(value = 0x0188, format = 1)
    record CurrencyRegistered(
            long change, @Width(2) int number, @Width(1) int scale, String code, String name) implements CurrencyEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            state.register(Currency.of(number, code, 0, scale, change, state.store(name)));
            state.advance(new Registry(state.registry().edition(), change));
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            Currency row = Currency.of(number, code, 0, scale, change, 0);
            return Answer.created(CurrencyDocument.of(row, name));
        }

        @Override
        public Command<Wallets> cause(Wallets state) {
            return new CurrencyCommand.RegisterCurrency(change, scale, code, name);
        }
    }

    /**
     * The currencies of an edition of ISO 4217 were added.
     *
     * @param change number of the change
     * @param edition the number of the resource file
     */
    @Message(value = 0x0189, format = 1)
    record EditionAdopted(long change, @Width(2) int edition) implements CurrencyEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            List<Iso4217.Entry> entries = Iso4217.edition(edition);
            for (Iso4217.Entry entry : entries) {
                state.register(Currency.of(
                        state.currencyCount() + 1,
                        entry.code(),
                        entry.numeric(),
                        entry.scale(),
                        change,
                        state.store(entry.name())));
            }
            state.advance(new Registry(edition, change));
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return Answer.created(WalletDocuments.edition(edition));
        }

        @Override
        public Command<Wallets> cause(Wallets state) {
            return new CurrencyCommand.AdoptEdition(edition);
        }
    }
}
