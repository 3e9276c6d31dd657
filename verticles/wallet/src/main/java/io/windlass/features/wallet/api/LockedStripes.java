package io.windlass.features.wallet.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.accounts.StripingCommand;
import io.windlass.features.wallet.history.StripedAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import java.util.function.Function;

/** Runs steps on the sum of an account's stripes while no other request changes them. */
record LockedStripes(Id128 name, long owner, int partitions) {
    /**
     * Locks are taken in the order of the partitions and released in reverse, so two requests cannot block each other.
     */
    Step<Wallets, Answer> run(Function<StripedAccount, Step<Wallets, Answer>> steps) {
        return from(0, steps);
    }

    private Step<Wallets, Answer> from(int index, Function<StripedAccount, Step<Wallets, Answer>> steps) {
        return index == partitions
                ? StripedAccount.read(name, partitions).then(steps)
                : lock(index)
                        .then(() -> from(index + 1, steps)
                                .transform(answer -> submit(index, false).transform(any -> Plan.done(answer))));
    }

    private Step<Wallets, Answer> lock(int index) {
        return submit(index, true)
                .recover(why -> index == 0 && why.equals(Unavailable.IN_FLIGHT)
                        ? Plan.retry(() -> lock(index), why)
                        : Plan.refuse(why));
    }

    private Step<Wallets, Answer> submit(int index, boolean isLocked) {
        return Plan.submit(Route.at(index), new StripingCommand.LockStripe(name, owner, isLocked));
    }
}
