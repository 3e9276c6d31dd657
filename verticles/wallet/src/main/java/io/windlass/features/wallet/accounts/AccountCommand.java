package io.windlass.features.wallet.accounts;

import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Amounts;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountKind;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.AccountState;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;

/**
 * A command to an existing account. These commands carry no id and are idempotent: one that changes
 * nothing returns the account. Neither no-ops nor refusals are logged.
 */
public sealed interface AccountCommand extends WalletCommand {
    /** Disables the version check. */
    long ANY_VERSION = 0;

    /** The account. */
    Target target();

    /** Decides for an account that exists and has the right version. */
    Outcome<Wallets> decide(Wallets state, WalletAccount account, Moment moment);

    @Override
    default Outcome<Wallets> decide(Wallets state, Moment moment) {
        Optional<WalletAccount> found = state.find(target().tenant, target().accountId);
        if (found.isEmpty()) {
            return Outcome.answered(state.prefixes.absence(target().tenant, target().accountId, moment));
        }
        WalletAccount account = found.get();
        long version = state.versionGaps()
                .shown(account.standing(), account.lastSequence())
                .version();
        if (target().ifVersion != ANY_VERSION && target().ifVersion != version) {
            Document members = out -> out.number("version", version);
            return WalletCommand.refused(WalletRejection.VERSION_MISMATCH, members);
        }
        return state.stripes().has(account.profile().name())
                ? StripingCommand.decideAtHome(this, state, account, moment)
                : decide(state, account, moment);
    }

    /**
     * The account a command is for.
     *
     * @param tenant the owning tenant
     * @param ifVersion the version it must have, or {@link #ANY_VERSION}
     * @param accountId its id
     */
    record Target(int tenant, long ifVersion, String accountId) {}

    /**
     * Stops debits, credits or both.
     *
     * @param direction the direction to block, in addition to any existing freeze
     * @param reason free text, may be empty
     */
    @Message(value = 0x0102, format = 1)
    record FreezeAccount(Target target, Direction direction, String reason) implements AccountCommand {
        @Override
        public boolean isUrgent() {
            return true;
        }

        @Override
        public Outcome<Wallets> decide(Wallets state, WalletAccount account, Moment moment) {
            AccountState now = account.standing().state();
            if (now.isClosed()) {
                return WalletCommand.refused(WalletRejection.INVALID_STATE_TRANSITION);
            }
            if (now.stops(direction)) {
                return asItIs(state, account, moment);
            }
            Balances next = account.standing().next(now.frozen(direction));
            return Outcome.logged(new AccountEvent.AccountFrozen(direction, AccountChange.of(account, next), reason));
        }
    }

    /**
     * Ends a freeze.
     *
     * @param reason free text, may be empty
     */
    @Message(value = 0x0103, format = 1)
    record UnfreezeAccount(Target target, String reason) implements AccountCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, WalletAccount account, Moment moment) {
            AccountState now = account.standing().state();
            if (now.isClosed()) {
                return WalletCommand.refused(WalletRejection.INVALID_STATE_TRANSITION);
            }
            if (now == AccountState.OPEN) {
                return asItIs(state, account, moment);
            }
            Balances next = account.standing().next(AccountState.OPEN);
            return Outcome.logged(new AccountEvent.AccountUnfrozen(AccountChange.of(account, next), reason));
        }
    }

    /** Closes an open, empty account for ever. */
    @Message(value = 0x0104, format = 1)
    record CloseAccount(Target target) implements AccountCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, WalletAccount account, Moment moment) {
            Balances now = account.standing();
            if (now.state().isClosed()) {
                return asItIs(state, account, moment);
            }
            if (now.state() != AccountState.OPEN) {
                return WalletCommand.refused(WalletRejection.INVALID_STATE_TRANSITION);
            }
            if (!now.isEmpty()) {
                return WalletCommand.refused(WalletRejection.ACCOUNT_NOT_EMPTY);
            }
            Balances next = now.next(AccountState.CLOSED);
            return Outcome.logged(new AccountEvent.AccountClosed(AccountChange.of(account, next)));
        }
    }

    /**
     * Sets how far a customer may go below zero.
     *
     * @param amount decimal text, because only the partition knows the account's currency
     */
    @Message(value = 0x0105, format = 1)
    record SetLimit(Target target, String amount) implements AccountCommand {
        private static final String FIELD = "overdraft_limit";

        @Override
        public Outcome<Wallets> decide(Wallets state, WalletAccount account, Moment moment) {
            Currency currency = state.currency(account.profile().currency());
            Read<Long> limit = Amounts.orZero(FIELD, amount, currency);
            if (limit instanceof Read.Bad<Long> bad) {
                return Outcome.answered(bad.why());
            }
            return decide(state, account, ((Read.Good<Long>) limit).value(), moment);
        }

        private static Outcome<Wallets> decide(Wallets state, WalletAccount account, long limit, Moment moment) {
            Balances now = account.standing();
            boolean possible = account.profile().kind() == AccountKind.CUSTOMER
                    && !now.state().isClosed();
            if (!possible) {
                return WalletCommand.refused(WalletRejection.INVALID_STATE_TRANSITION);
            }
            if (limit == now.overdraftLimit()) {
                return asItIs(state, account, moment);
            }
            if (now.nextLimit(0).overflowsBy(limit)) {
                return WalletCommand.refused(WalletRejection.INVALID_STATE_TRANSITION);
            }
            return Outcome.logged(new AccountEvent.LimitSet(AccountChange.of(account, now.nextLimit(limit))));
        }
    }

    /** Makes an external account a customer. Stripes rule that out: no partition could check the funds alone. */
    @Message(value = 0x017C, format = 6)
    record MakeCustomer(Target target) implements AccountCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, WalletAccount account, Moment moment) {
            AccountProfile profile = account.profile();
            Balances now = account.standing();
            if (profile.kind() == AccountKind.CUSTOMER) {
                return asItIs(state, account, moment);
            }
            if (profile.kind() != AccountKind.EXTERNAL || now.state().isClosed()) {
                return refused("only an external account that is not closed can become a customer");
            }
            if (state.stripes().has(profile.name())) {
                return refused("the account is striped: open a customer account, and move the balance there");
            }
            return now.available() < 0
                    ? refused("the account is below zero, with its holds: pay in the difference first")
                    : Outcome.logged(new AccountEvent.CustomerMade(AccountChange.of(account, now.next(now.state()))));
        }

        private static Outcome<Wallets> refused(String reason) {
            return WalletCommand.refused(WalletRejection.INVALID_STATE_TRANSITION, out -> out.text("reason", reason));
        }
    }

    /**
     * Replaces the metadata of an account.
     *
     * @param metadata the complete new metadata
     */
    @Message(value = 0x0115, format = 2)
    record SetMetadata(Target target, Metadata metadata) implements AccountCommand, AddsRows {
        @Override
        public Growth growth(Wallets decided) {
            boolean isLonger = decided.find(target.tenant, target.accountId)
                    .filter(account -> metadata.isLongerThan(decided.metadataOf(account.profile())))
                    .isPresent();
            return isLonger ? Growth.CHANGE : Growth.NONE;
        }

        @Override
        public int bytes() {
            return Metadata.COMMAND_BYTES;
        }

        @Override
        public Outcome<Wallets> decide(Wallets state, WalletAccount account, Moment moment) {
            Balances now = account.standing();
            if (now.state().isClosed()) {
                return WalletCommand.refused(WalletRejection.INVALID_STATE_TRANSITION);
            }
            if (metadata.equals(state.metadataOf(account.profile()))) {
                return asItIs(state, account, moment);
            }
            Balances next = now.next(now.state());
            return Outcome.logged(new AccountEvent.MetadataSet(AccountChange.of(account, next), metadata));
        }
    }

    /** The outcome of a no-op: returns the unchanged account. */
    static Outcome<Wallets> asItIs(Wallets state, WalletAccount account, Moment moment) {
        return Outcome.answered(Answer.done(WalletDocuments.account(state, account, moment)));
    }
}
