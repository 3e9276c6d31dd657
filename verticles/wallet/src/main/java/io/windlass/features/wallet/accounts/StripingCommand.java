package io.windlass.features.wallet.accounts;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountState;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Closing;
import io.windlass.features.wallet.standing.Direction;
import io.windlass.features.wallet.standing.Stripe;
import io.windlass.features.wallet.standing.StripeLock;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.ports.memory.Growth;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.AddsRows;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;

/** The commands that keep the stripes of an account alike; {@link Stripes} draws them. */
public sealed interface StripingCommand extends WalletCommand {
    /** Decides a command to a striped account in the partition of its home stripe. */
    static Outcome<Wallets> decideAtHome(AccountCommand command, Wallets state, WalletAccount account, Moment moment) {
        Stripe stripe = state.stripes().find(account.profile().name()).orElseThrow();
        Optional<Unavailable> busy = busy(state, stripe);
        if (busy.isPresent()) {
            return Outcome.answered(busy.get());
        }
        long handle = account.profile().handle();
        AccountState now = account.standing().state();
        if (command instanceof AccountCommand.CloseAccount && now == AccountState.OPEN) {
            return new Outcome.Logged<>(List.of(
                    new StripingEvent.StripesOrdered(handle, AccountState.FROZEN, true),
                    changed(account, AccountState.FROZEN)));
        }
        Outcome<Wallets> outcome = command.decide(state, account, moment);
        if (outcome instanceof Outcome.Logged<Wallets> logged
                && logged.events().get(0) instanceof AccountEvent.Changed event
                && event.change().after().state() != now) {
            AccountState next = event.change().after().state();
            return new Outcome.Logged<>(List.of(event, new StripingEvent.StripesOrdered(handle, next, false)));
        }
        return outcome;
    }

    private static Optional<Unavailable> busy(Wallets state, Stripe stripe) {
        if (state.stripes().closing(stripe.name()).isPresent()) {
            return Optional.of(new Unavailable(
                    Unavailable.Reason.OVERLOADED, "the account is being closed: send the same request again later"));
        }
        return stripe.others().stream()
                .flatMap(other -> Crossings.refusal(state.channels(), other).stream())
                .findFirst();
    }

    /** The event that gives a stripe another state. */
    private static Event<Wallets> changed(WalletAccount stripe, AccountState next) {
        AccountChange change = AccountChange.of(stripe, stripe.standing().next(next));
        return switch (next) {
            case OPEN -> new AccountEvent.AccountUnfrozen(change, "");
            case CLOSED -> new AccountEvent.AccountClosed(change);
            default -> new AccountEvent.AccountFrozen(Direction.CODES.get(next.code()), change, "");
        };
    }

    /**
     * Opens an account with a stripe in every partition, unless the account exists.
     *
     * @param first the number of the group's lowest partition
     * @param partitions how many partitions the group has
     */
    @Message(value = 0x0130, format = 2)
    record OpenStriped(OpenAccount opening, int first, int partitions) implements StripingCommand, AddsRows {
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
            Outcome<Wallets> plain = opening.decide(state, moment);
            return plain instanceof Outcome.Logged<Wallets> logged
                            && state.stripes().count() < Stripes.COUNT_MAX
                    ? new Outcome.Logged<>(List.of(
                            new StripingEvent.AccountStriped(this),
                            logged.events().get(0)))
                    : plain;
        }
    }

    /**
     * Opens a stripe, or gives it the state of the home stripe.
     *
     * @param opening describes the account
     * @param isClosing whether the home stripe waits for a report
     */
    @Message(value = 0x0131, format = 2)
    record SyncStripe(Arrival arrival, Stripe stripe, OpenAccount opening, AccountState next, boolean isClosing)
            implements StripingCommand, ChannelCommand<Wallets> {
        @Override
        public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
            if (!state.hasCurrency(opening.currency())) {
                return ChannelCommand.early("the currency");
            }
            Optional<WalletAccount> here = state.find(stripe.name());
            long handle = here.isPresent()
                    ? here.get().profile().handle()
                    : state.nextHandle(opening.tenant(), opening.accountId());
            Event<Wallets> change =
                    here.isPresent() ? changed(here.get(), next) : new AccountEvent.AccountOpened(handle, opening);
            return new Outcome.Logged<>(List.of(new StripingEvent.StripeSynced(this, handle), change));
        }
    }

    /** Tells the home stripe of the account {@code name} the balances of a frozen stripe. */
    @Message(value = 0x0132, format = 2)
    record ReportStripe(Arrival arrival, Id128 name, Balances balances)
            implements StripingCommand, ChannelCommand<Wallets> {
        @Override
        public Outcome<Wallets> decideNext(Wallets state, Moment moment) {
            Optional<Closing> closing = state.stripes().closing(name).map(one -> one.plus(balances));
            if (closing.isEmpty()) {
                return ChannelCommand.early("the closing of the account");
            }
            Event<Wallets> reported = new StripingEvent.StripeReported(this);
            if (closing.get().waiting() > 0) {
                return Outcome.logged(reported);
            }
            WalletAccount home = state.find(name).orElseThrow();
            AccountState next = closing.get().isEmpty() ? AccountState.CLOSED : AccountState.OPEN;
            return new Outcome.Logged<>(List.of(
                    reported,
                    changed(home, next),
                    new StripingEvent.StripesOrdered(home.profile().handle(), next, false)));
        }
    }

    /** Takes or releases a {@link StripeLock}. */
    @Message(value = 0x0136, format = 4)
    record LockStripe(Id128 name, long owner, boolean isLocked) implements StripingCommand, FreesSpace {
        @Override
        public boolean isContinuation() {
            return !isLocked;
        }

        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            Optional<StripeLock> lock = state.stripes().locks().find(name);
            boolean isOwn = lock.filter(one -> one.owner() == owner).isPresent();
            if (isOwn == isLocked) {
                return Outcome.answered(Answer.done());
            }
            return isLocked && lock.isPresent()
                    ? Outcome.answered(Unavailable.IN_FLIGHT)
                    : Outcome.logged(new StripingEvent.StripeLocked(this));
        }
    }
}
