package io.windlass.features.wallet.accounts;

import io.windlass.base.wire.Sink;
import io.windlass.base.wire.Source;
import io.windlass.features.wallet.ledger.AccountDocument;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;

/** An account event other than a transfer. */
public sealed interface AccountEvent extends WalletEvent {

    /** A change to an existing account. */
    sealed interface Changed extends AccountEvent {
        /** The account after the event. */
        AccountChange change();

        @Override
        default void evolve(Wallets state, Moment moment) {
            state.change(state.account(change().handle()), change().after(), moment.sequence());
        }

        @Override
        default Answer answer(Wallets state, Moment moment) {
            AccountProfile profile = state.profile(change().handle());
            return Answer.done(AccountDocument.of(state, profile, change().after(), moment.sequence(), moment));
        }
    }

    /**
     * An account was opened.
     *
     * @param handle the permanent handle of the account
     * @param opening the command as it was given
     */
    @Message(value = 0x0181, format = 1)
    record AccountOpened(long handle, OpenAccount opening) implements AccountEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            long id = state.store(opening.accountId());
            long metadata = state.store(opening.metadata());
            state.open(new WalletAccount(
                    profile(moment, id, metadata),
                    Balances.opened(opening.overdraftLimit()),
                    moment.sequence(),
                    Skips.NONE));
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            return Answer.created(new AccountDocument(
                    opening.accountId(),
                    profile(moment, 0, 0),
                    state.currency(opening.currency()),
                    state.versionGaps().shown(Balances.opened(opening.overdraftLimit()), moment.sequence()),
                    opening.metadata(),
                    moment.position()));
        }

        @Override
        public Command<Wallets> cause(Wallets state) {
            return opening;
        }

        private AccountProfile profile(Moment moment, long id, long metadata) {
            return new AccountProfile(
                    handle,
                    Wallets.name(opening.tenant(), opening.accountId()),
                    opening.tenant(),
                    opening.currency(),
                    opening.kind(),
                    moment.timeNanos(),
                    id,
                    metadata,
                    opening.bodyHash());
        }
    }

    /**
     * Debits, credits or both were stopped.
     *
     * @param direction what the command asked for
     * @param reason free text, may be empty
     */
    @Message(value = 0x0182, format = 1)
    record AccountFrozen(Direction direction, AccountChange change, String reason) implements Changed {
        @Override
        public Command<Wallets> cause(Wallets state) {
            return new AccountCommand.FreezeAccount(change.target(state), direction, reason);
        }
    }

    /**
     * A freeze was lifted. Layout: 0 u8 | change | reason text.
     *
     * @param reason free text, may be empty
     */
    @Message(value = 0x0183, format = 1)
    record AccountUnfrozen(AccountChange change, String reason) implements Changed {
        @Override
        public void write(Sink sink) {
            sink.u8(0);
            change.write(sink);
            sink.text(reason);
        }

        @Override
        public Command<Wallets> cause(Wallets state) {
            return new AccountCommand.UnfreezeAccount(change.target(state), reason);
        }

        static AccountUnfrozen read(Source source) {
            source.u8();
            return new AccountUnfrozen(AccountChange.read(source), source.text());
        }
    }

    /** An account was closed permanently. Layout: 0 u8 | change. */
    @Message(value = 0x0184, format = 1)
    record AccountClosed(AccountChange change) implements Changed {
        @Override
        public void write(Sink sink) {
            sink.u8(0);
            change.write(sink);
        }

        @Override
        public Command<Wallets> cause(Wallets state) {
            return new AccountCommand.CloseAccount(change.target(state));
        }

        static AccountClosed read(Source source) {
            source.u8();
            return new AccountClosed(AccountChange.read(source));
        }
    }

    /** An overdraft limit was changed. Layout: 0 u8 | change. */
    @Message(value = 0x0185, format = 1)
    record LimitSet(AccountChange change) implements Changed {
        @Override
        public void write(Sink sink) {
            sink.u8(0);
            change.write(sink);
        }

        @Override
        public Command<Wallets> cause(Wallets state) {
            AccountProfile profile = state.profile(change.handle());
            Currency currency = state.currency(profile.currency());
            return new AccountCommand.SetLimit(
                    change.target(state), currency.format(change.after().overdraftLimit()));
        }

        static LimitSet read(Source source) {
            source.u8();
            return new LimitSet(AccountChange.read(source));
        }
    }

    /** An external account has become a customer. */
    @Message(value = 0x01FC, format = 6)
    record CustomerMade(AccountChange change) implements Changed {
        @Override
        public void write(Sink sink) {
            sink.u8(0);
            change.write(sink);
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            Changed.super.evolve(state, moment);
            state.makeCustomer(change.handle());
            FormerExternals.of(state).add(change.handle(), moment.sequence());
        }

        @Override
        public Command<Wallets> cause(Wallets state) {
            return new AccountCommand.MakeCustomer(change.target(state));
        }

        static CustomerMade read(Source source) {
            source.u8();
            return new CustomerMade(AccountChange.read(source));
        }
    }

    /**
     * An account's metadata was replaced.
     *
     * @param metadata the complete new metadata
     */
    @Message(value = 0x0198, format = Crossings.FORMAT)
    record MetadataSet(AccountChange change, Metadata metadata) implements Changed {
        @Override
        public void write(Sink sink) {
            sink.u8(0);
            change.write(sink);
            metadata.write(sink);
        }

        @Override
        public void evolve(Wallets state, Moment moment) {
            Changed.super.evolve(state, moment);
            state.describe(change.handle(), metadata);
        }

        @Override
        public Answer answer(Wallets state, Moment moment) {
            AccountProfile profile = state.profile(change.handle());
            return Answer.done(AccountDocument.of(state, profile, change.after(), moment.sequence(), moment)
                    .with(metadata));
        }

        @Override
        public Command<Wallets> cause(Wallets state) {
            return new AccountCommand.SetMetadata(change.target(state), metadata);
        }

        static MetadataSet read(Source source) {
            source.u8();
            return new MetadataSet(AccountChange.read(source), Metadata.read(source));
        }
    }
}
