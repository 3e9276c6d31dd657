package io.windlass.features.wallet.ledger;
import java.util.Optional;
import java.util.function.Consumer;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.rule.Moment;


/** A step of a transfer between partitions. Steps are applied in groups, and a single one is a group of one. */
public interface StepEvent extends WalletEvent, RunEvent<Wallets> {
    /** The handle of its account in this partition, or {@link Wallets#NOBODY}. */
    long handle();



/** Whether it begins a Saga that joins an open run. */
default boolean isQueued() {
return false;
}

/** Changes its account at once, and the rows that steps share at the next {@link Wallets#flush}. */
    void stage(Wallets state, StepAccount own, Moment moment);

    @Override
    default void evolve(Wallets state, Moment moment) {
        stage(state, new StepAccount.Alone(state, handle()), moment);
        state.flush(moment.timeNanos());
    }

    /** The payer's last step counts the transfer. */
    @Override
    default Optional<String> businessEvent() {
        return begun() == 0
                ? Optional.empty()
                : Optional.of(hasSucceeded() ? EventNames.TRANSFER_SUCCEEDED : EventNames.TRANSFER_REJECTED);
    }

    @Override
    default void countBusinessEvents(Wallets state, Moment moment, Consumer<String> counter) {
        businessEvent().ifPresent(counter);
    }
}
