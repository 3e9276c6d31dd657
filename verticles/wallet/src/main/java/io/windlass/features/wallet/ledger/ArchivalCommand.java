package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.standing.DatedBlocks;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.stream.Stream;

/** The commands that fill {@link Wallets#lists} and start the {@code Volumes}. No client sends them. */
public sealed interface ArchivalCommand extends WalletCommand {
    int FORMAT = 4;

    static Stream<Command<Wallets>> due(Wallets committed) {
        return Stream.concat(
                beginnings(committed),
                Stream.concat(
                        committed.reversals().due(),
                        committed.heritage().departed().due()));
    }

    /** A cluster refuses the commands of later formats, and takes the others. */
    private static Stream<Command<Wallets>> beginnings(Wallets committed) {
        if (committed.checkpoints().dated().hasBegun()
                || !committed.checkpoints().isDue()) {
            return Stream.empty();
        }
        if (committed.volumes.sums.hasBegun()) {
            return Stream.of(new IndexValueDates(0, 1, List.of()));
        }
        return committed.checkpoints().hasBegun()
                ? Stream.of(new BeginVolumes())
                : Stream.of(new BeginVolumes(), new BeginCheckpoints());
    }

    /** Starts the {@code Volumes} of a partition, and its {@link Checkpoints} if it has none. */
    @Message(value = 0x0169, format = 5)
    record BeginVolumes() implements ArchivalCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            return state.volumes.sums.hasBegun()
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new ArchivalEvent.VolumesBegun(this));
        }
    }

    /** Starts the {@link Checkpoints} of a partition. */
    @Message(value = 0x0145, format = FORMAT)
    record BeginCheckpoints() implements ArchivalCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            return state.checkpoints().hasBegun()
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new ArchivalEvent.CheckpointsBegun(this));
        }
    }

    /** Moves rows of {@link Reversals} out of memory, as many as fit into an event. */
    @Message(value = 0x0149, format = FORMAT)
    record ArchiveReversals(boolean isTaken, List<Reversal.Id> ids) implements ArchivalCommand, FreesSpace {
        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            List<Reversals.Total> totals = state.reversals().totals(this);
            return totals.isEmpty()
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new ArchivalEvent.ReversalsArchived(isTaken, totals));
        }
    }

    /** Appends the scope and the id of a payment to the lists with these names. */
    @Message(value = 0x014D, format = FORMAT)
    record IndexPayment(List<Id128> names, Id128 scope, Id128 id) implements ArchivalCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            return Outcome.logged(event(state));
        }

        public Event<Wallets> event(Wallets state) {
            return new ArchivalEvent.PaymentIndexed(
                    this, names.stream().map(state.lists()::size).toList());
        }
    }

    /** Moves departed accounts out of memory, and the texts of their {@code neighbours} together. */
    @Message(value = 0x0165, format = 5)
    record ArchiveDeparted(List<Long> handles, List<Long> neighbours) implements ArchivalCommand, FreesSpace {
        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            DepartedAccounts departed = state.heritage().departed();
            return handles.stream().allMatch(departed::isInMemory)
                            && neighbours.stream().noneMatch(departed::has)
                    ? Outcome.logged(new ArchivalEvent.DepartedArchived(this))
                    : Outcome.answered(Answer.done());
        }
    }

    /**
     * Lists the blocks with value dates among the older events from {@code first} on, before {@code next}. With 0 as
     * {@code first} it begins the {@link DatedBlocks}.
     */
    @Message(value = 0x016D, format = 6)
    record IndexValueDates(long first, long next, List<Long> blockEnds) implements ArchivalCommand {
        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            return state.checkpoints().hasBegun()
                            && state.checkpoints().dated().unread().first() == first
                    ? Outcome.logged(new ArchivalEvent.ValueDatesIndexed(this))
                    : Outcome.answered(Answer.done());
        }
    }
}
