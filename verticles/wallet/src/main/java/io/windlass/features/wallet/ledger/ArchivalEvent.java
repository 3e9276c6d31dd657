package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Sink;
import io.windlass.kernel.record.DescribedEvent;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordEvent;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import java.util.List;

/** The events of {@link ArchivalCommand}. No replica reads a file to apply them. */
public sealed interface ArchivalEvent extends DescribedEvent<Wallets> {
    /** Later events leave {@link Checkpoints}. */
    @Message(value = 0x01C5, format = ArchivalCommand.FORMAT)
    record CheckpointsBegun(ArchivalCommand.BeginCheckpoints cause) implements ArchivalEvent, RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            state.checkpoints().begin(moment.sequence());
        }
    }

    /** Later events count in the {@code Volumes}, and leave {@link Checkpoints}. */
    @Message(value = 0x01E9, format = 5)
    record VolumesBegun(ArchivalCommand.BeginVolumes cause) implements ArchivalEvent, RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            state.volumes.sums.begin(moment.sequence());
            if (!state.checkpoints().hasBegun()) {
                state.checkpoints().begin(moment.sequence());
            }
        }
    }

    /** The reversals of some payments have left memory. */
    @Message(value = 0x01C9, format = ArchivalCommand.FORMAT)
    record ReversalsArchived(boolean isTaken, List<Reversals.Total> totals) implements ArchivalEvent {
        @Override
        public void evolve(Wallets state, Moment moment) {
            totals.forEach(total -> state.reversals().archive(isTaken, total, moment.sequence()));
        }

        @Override
        public Command<Wallets> cause(Wallets state) {
            return new ArchivalCommand.ArchiveReversals(
                    isTaken, totals.stream().map(total -> total.sum().id()).toList());
        }
    }

    /** The payment of the next event is at {@code indexes} of its lists. */
    @Message(value = 0x01CD, format = ArchivalCommand.FORMAT)
    record PaymentIndexed(ArchivalCommand.IndexPayment cause, List<Long> indexes)
            implements ArchivalEvent, RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            Sink entry = new Sink(0).u128(cause.scope()).u128(cause.id());
            for (int i = 0; i < indexes.size(); i++) {
                state.lists().add(cause.names().get(i), indexes.get(i), entry, moment.sequence());
            }
        }
    }

    /** Departed accounts have left memory. */
    @Message(value = 0x01E5, format = 5)
    record DepartedArchived(ArchivalCommand.ArchiveDeparted cause) implements ArchivalEvent, RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            DepartedAccounts departed = state.heritage().departed();
            cause.handles().forEach(handle -> departed.archive(handle, moment.sequence()));
            departed.compact(cause.neighbours());
        }
    }

    /** The index of value dates has begun, or has taken in more of the older events. */
    @Message(value = 0x01ED, format = 6)
    record ValueDatesIndexed(ArchivalCommand.IndexValueDates cause) implements ArchivalEvent, RecordEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            state.checkpoints().dated().keepOlder(cause.blockEnds(), cause.next(), moment.sequence());
        }
    }
}
