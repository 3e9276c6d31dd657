package io.windlass.features.wallet.accounts;

import io.windlass.features.wallet.ledger.SpreadPrefix;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Registry;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Moment;

/** The outcome of a {@link PrefixCommand}. */
public sealed interface PrefixEvent extends RecordEvent<Wallets> {
    @Override
    default Answer answer(Wallets state, Moment moment) {
        return Answer.done();
    }

    /** No account of the prefix has affinity, and none can get it. */
    @Message(value = 0x01BA, format = 5)
    record PrefixReserved(PrefixCommand.ReservePrefix cause) implements PrefixEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            state.prefixes.rows().put(new SpreadPrefix(Wallets.name(cause.tenant(), cause.text()), 0, 0, 0));
        }
    }

    /** The partition routes the accounts of the prefix by their whole ids. */
    @Message(value = 0x01BB, format = 5)
    record PrefixShared(PrefixCommand.SharePrefix cause) implements PrefixEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            SpreadPrefix prefix = cause.prefix();
            long change = state.registry().number() + 1;
            state.prefixes.rows().put(new SpreadPrefix(prefix.name(), change, prefix.first(), prefix.partitions()));
            state.advance(new Registry(state.registry().edition(), change));
        }
    }
}
