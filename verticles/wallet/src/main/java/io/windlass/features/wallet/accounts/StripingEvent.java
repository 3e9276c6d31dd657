package io.windlass.features.wallet.accounts;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Crossings;
import io.windlass.features.wallet.ledger.Metadata;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.AccountState;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Closing;
import io.windlass.features.wallet.standing.Stripe;
import io.windlass.features.wallet.standing.StripeLock;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelAddress;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.function.Function;

/** A step that keeps stripes alike. An {@link AccountEvent} beside it changes the account. */
public sealed interface StripingEvent extends WalletEvent {
    /** The account that the next event opens is a home stripe. */
    @Message(value = 0x01B0, format = Crossings.FORMAT)
    record AccountStriped(StripingCommand.OpenStriped cause) implements StripingEvent, RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            OpenAccount opening = cause.opening();
            long handle = state.nextHandle(opening.tenant(), opening.accountId());
            Id128 name = Wallets.name(opening.tenant(), opening.accountId());
            Stripe stripe = new Stripe(name, handle, cause.first(), cause.partitions(), 1);
            sync(
                    state,
                    stripe,
                    moment,
                    to -> new StripingCommand.SyncStripe(to, stripe, opening, AccountState.OPEN, false));
        }
    }

    /**
     * The home stripe with {@code handle} has sent the state {@code next} to the others.
     *
     * @param isClosing whether they report their balances
     */
    @Message(value = 0x01B1, format = Crossings.FORMAT)
    record StripesOrdered(long handle, AccountState next, boolean isClosing) implements StripingEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            WalletAccount home = state.account(handle);
            AccountProfile profile = home.profile();
            Stripe stripe = state.stripes().find(profile.name()).orElseThrow().next();
            OpenAccount opening = new OpenAccount(
                    profile.tenant(), state.idOf(profile), profile.currency(), profile.kind(), 0, Metadata.NONE);
            sync(state, stripe, moment, to -> new StripingCommand.SyncStripe(to, stripe, opening, next, isClosing));
            if (isClosing) {
                Closing begun = new Closing(profile.name(), stripe.partitions(), 0, false);
                state.stripes().keep(begun.plus(home.standing()));
            }
        }

        /** Only a closing begins with this event. */
        @Override
        public Command<Wallets> cause(Wallets state) {
            int tenant = state.tenantOf(handle);
            return new AccountCommand.CloseAccount(
                    new AccountCommand.Target(tenant, AccountCommand.ANY_VERSION, state.idOf(handle)));
        }
    }

    /** The next event opens or changes the stripe with {@code handle} as its home has ordered. */
    @Message(value = 0x01B2, format = Crossings.FORMAT)
    record StripeSynced(StripingCommand.SyncStripe cause, long handle) implements StripingEvent, RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            state.channels().receive(cause.arrival());
            state.stripes().keep(cause.stripe(), handle);
            if (cause.isClosing()) {
                Id128 name = cause.stripe().name();
                Balances balances = state.account(handle).standing();
                state.channels()
                        .send(
                                moment,
                                cause.arrival().from(),
                                back -> new StripingCommand.ReportStripe(back, name, balances));
            }
        }
    }

    /** The home stripe has the balances of one more stripe. */
    @Message(value = 0x01B3, format = Crossings.FORMAT)
    record StripeReported(StripingCommand.ReportStripe cause) implements StripingEvent, RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            state.channels().receive(cause.arrival());
            Closing closing = state.stripes().closing(cause.name()).orElseThrow();
            state.stripes().keep(closing.plus(cause.balances()));
        }
    }

    /** Keeps a home stripe and sends a message to all others. */
    private static void sync(Wallets state, Stripe home, Moment moment, Function<Arrival, Command<?>> message) {
        state.stripes().keep(home, home.homeHandle());
        for (int other : home.others()) {
            state.channels().send(moment, ChannelAddress.of(other, Crossings.SYSTEM), message);
        }
    }

    /** A stripe was locked or released. */
    @Message(value = 0x01B6, format = 4)
    record StripeLocked(StripingCommand.LockStripe cause) implements StripingEvent, RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            if (cause.isLocked()) {
                state.stripes()
                        .locks()
                        .put(new StripeLock(cause.name(), cause.owner(), moment.timeNanos() + StripeLock.NANOS));
            } else {
                state.stripes().locks().remove(cause.name());
            }
        }
    }
}
