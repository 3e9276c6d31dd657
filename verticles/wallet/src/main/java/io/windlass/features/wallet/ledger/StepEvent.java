package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.base.wire.Sink;
import io.windlass.features.wallet.standing.Skips;
import io.windlass.kernel.packed.RunEvent;
import io.windlass.kernel.rule.DecidedId;
import io.windlass.kernel.rule.Moment;
import java.util.Optional;
import java.util.function.Consumer;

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

    /** The account that a step of a transfer between partitions has in this partition. */
    interface StepAccount {
        /** The upper half of the name hash. */
        long nameHigh();

        long nameLow();

        default Id128 name() {
            return new Id128(nameHigh(), nameLow());
        }

        /** Writes the id as a text. */
        void writeId(Sink sink);

        /** Sets the balances that the event at {@code sequence} has. */
        void post(long posted, long held, long incoming, long sequence);

        /** Adds the outcome of a transfer that it pays. */
        void decide(Id128 id, long sequence, long bodyHash);

        /** An account whose rows are looked up for one step. */
        record Alone(Wallets state, long handle) implements StepAccount {
            @Override
            public long nameHigh() {
                return state.nameOf(handle).high();
            }

            @Override
            public long nameLow() {
                return state.nameOf(handle).low();
            }

            @Override
            public void writeId(Sink sink) {
                sink.blob(state.idBytesOf(handle));
            }

            @Override
            public void post(long posted, long held, long incoming, long sequence) {
                state.post(new Posting(handle, posted, held, incoming, 0, 0, Skips.NONE), sequence);
            }

            @Override
            public void decide(Id128 id, long sequence, long bodyHash) {
                state.decide(new DecidedId(name(), id, sequence, bodyHash));
            }
        }
    }
}
