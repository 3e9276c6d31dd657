package io.windlass.features.wallet.accounts;

import io.windlass.features.wallet.ledger.AccountView;
import io.windlass.features.wallet.ledger.Prefixes;
import io.windlass.features.wallet.ledger.SpreadPrefix;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Slots;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.stream.LongStream;

/**
 * The steps that open the first account of a {@link SpreadPrefix}. Each may be repeated, and later accounts need only
 * the last one.
 */
public sealed interface PrefixCommand extends WalletCommand {
    /** Keeps further accounts with affinity from the prefix {@code text}, in the partition that would have them. */
    @Message(value = 0x013C, format = 5)
    record ReservePrefix(int tenant, String text) implements PrefixCommand {

        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            if (state.prefixes.find(tenant, text).isPresent()) {
                return Outcome.answered(Answer.done());
            }
            if (state.prefixes.rows().count() >= Prefixes.COUNT_MAX) {
                return Outcome.answered(Prefixes.refusal(
                        Prefixes.COUNT_MAX + " texts before ':' spread already: send \"affinity\": true"));
            }
            return hasAccount(state)
                    ? Outcome.answered(Prefixes.refusal("accounts that begin with " + text
                            + " exist with affinity: send \"affinity\": true, or choose another beginning"))
                    : Outcome.logged(new PrefixEvent.PrefixReserved(this));
        }

        private boolean hasAccount(Wallets state) {
            int slot = Slots.of(tenant, text);
            AccountView account = state.debited();
            return state.versionGaps()
                    .handleTags()
                    .flatMap(tag -> LongStream.rangeClosed(1, state.accountCount())
                            .map(number -> AccountProfile.handle(slot, tag | number)))
                    .anyMatch(handle -> state.view(handle, account)
                            && account.tenant() == tenant
                            && state.idOf(handle).startsWith(text));
        }
    }

    /** Adds a reserved prefix to the catalog. The change is numbered like a {@link CurrencyCommand}. */
    @Message(value = 0x013D, format = 5)
    record SharePrefix(SpreadPrefix prefix) implements PrefixCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            if (state.prefixes.spreads(prefix.name())) {
                return Outcome.answered(Answer.done());
            }
            return state.registry().edition() == 0
                            || prefix.change() > state.registry().number() + 1
                    ? Outcome.answered(SharedTable.STALE)
                    : Outcome.logged(new PrefixEvent.PrefixShared(this));
        }
    }

    /** Opens an account in the partition of its whole id, once that knows the prefix. */
    @Message(value = 0x013E, format = 5)
    record OpenSpread(OpenAccount opening) implements PrefixCommand, AddsRows {
        @Override
        public boolean isAlwaysPlanned() {
            return true;
        }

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
            return opening.isSpreadTo(state, moment)
                    ? opening.decide(state, moment)
                    : Outcome.answered(SharedTable.STALE);
        }
    }
}
