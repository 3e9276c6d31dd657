package io.windlass.features.wallet.tcc;

import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;

/** The outcome of a participant's try. */
public interface TryEvent extends WalletEvent {
    ChannelCommand<Wallets> cause();

    Optional<FailedLeg> failure();

    /** The payer's side of a leg that is paid here. */
    Share debit(int leg);

    /** Takes the message, and returns the step that the coordinator is told. */
    default OpenGroup.Step take(Wallets state, Moment moment) {
        ((Deferrals) state).takeTry(cause().arrival());
        return OpenGroup.Step.of(failure().isEmpty() ? OpenGroup.Kind.TRIED : OpenGroup.Kind.REFUSED, moment);
    }

    @Override
    default Command<Wallets> cause(Wallets state) {
        return ((Deferrals) state).causeOfTry(cause());
    }

    /** The side of the wallet's state that knows which tries wait outside their channels. */
    interface Deferrals {
        /** Takes a try from its channel, or from those that wait. */
        void takeTry(Arrival arrival);

        /** The command that decides a try: its message, unless that waits. */
        Command<Wallets> causeOfTry(ChannelCommand<Wallets> message);
    }
}
