package io.windlass.features.wallet;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.holds.Hold;
import io.windlass.features.wallet.holds.HoldGroup;
import io.windlass.features.wallet.holds.Holds;
import io.windlass.features.wallet.holds.TryPart;
import io.windlass.features.wallet.ledger.WalletCommand;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.tcc.Share;
import io.windlass.features.wallet.tcc.TryBranch;
import io.windlass.features.wallet.tcc.TryEvent;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.channel.Arrival;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.record.DescribedEvent;
import io.windlass.kernel.record.Message;
import io.windlass.kernel.record.RecordTable;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Deadlines;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.FreesSpace;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The try of a group whose payer may lack only money in flight, or whose hold another request is changing. It waits
 * outside its channel, where the message that frees them may be behind it.
 *
 * @param branch the message, unless {@code part} is
 * @param needed the available balance with which the payer can pay, or {@link #FREE_HOLDS}
 * @param untilNanos when it gives up, since groups may wait for each other
 */
record DeferredTry(
        Id id, Optional<TryBranch> branch, Optional<TryPart> part, Id128 payer, long needed, long untilNanos) {
    static final RecordTable<Id, DeferredTry> ROWS = RecordTable.of("deferred-tries", Id.class, DeferredTry.class);

    private static final long FREE_HOLDS = Long.MIN_VALUE;
    private static final int ROWS_MAX = 1_000;
    private static final long WAIT_NANOS = 4_000_000_000L;

    /** Partitions give up one after the other, so that one of two deadlocked groups is paid. */
    private static final long STAGGER_NANOS = 750_000_000L;

    /** An {@link Arrival}, whose own layout cannot be a key. */
    record Id(int from, long number) {
        static Id of(Arrival arrival) {
            return new Id(arrival.from(), arrival.number());
        }
    }

    /** Defers the refusal of a new try if it can wait; other outcomes stay as they are. */
    static Outcome<Wallets> instead(Outcome<Wallets> outcome, Wallets state, Moment moment) {
        return of(outcome, state, deadline(moment))
                .filter(row -> row.waits(state, 0))
                .map(row -> rows(state).count() < ROWS_MAX
                        ? Outcome.preferring(new TryDeferred(row), refusal(outcome))
                        : abandon(outcome))
                .orElse(outcome);
    }

    private static Outcome<Wallets> abandon(Outcome<Wallets> outcome) {
        return Outcome.preferring(TryAbandoned.of(refusal(outcome)), refusal(outcome));
    }

    private static Event<Wallets> refusal(Outcome<Wallets> outcome) {
        return ((Outcome.Logged<Wallets>) outcome).events().get(0);
    }

    /** The command that has found the try of {@code message} to depend on requests in flight. */
    static Command<Wallets> causeOfWait(ChannelCommand<Wallets> message, long onHold, Wallets state) {
        Id id = Id.of(message.arrival());
        return rows(state).contains(id) ? new ResumeTry(id, onHold) : message;
    }

    private static long deadline(Moment moment) {
        return moment.timeNanos() + WAIT_NANOS + STAGGER_NANOS * (Lineage.index(moment.partition()) + 1);
    }

    /** Passes on the commands for the tries whose wait is over. */
    static void due(Wallets committed, Deadlines deadlines, Consumer<Command<Wallets>> due) {
        Set<Hold.Id> stuck =
                rows(committed).count() == 0 ? Set.of() : Holds.of(committed).ofWaitingGroups();
        for (int i = 0; i < rows(committed).count(); i++) {
            DeferredTry row = rows(committed).at(i);
            long onHold = Holds.of(committed).heldBy(row.payer);
            if (row.part.filter(one -> one.part().mustGiveWay(stuck)).isPresent()) {
                due.accept(new ResumeTry(row.id, ResumeTry.GIVE_WAY));
            } else if (!row.waits(committed, onHold) || deadlines.isDue(row.untilNanos)) {
                due.accept(new ResumeTry(row.id, onHold));
            }
        }
    }

    /** Whether a try waits for a hold of a new group, which would otherwise take it first each time. */
    static boolean isBefore(HoldGroup group, Wallets committed) {
        return IntStream.range(0, (int) rows(committed).count())
                .mapToObj(rows(committed)::at)
                .flatMap(row -> row.part.stream())
                .anyMatch(one -> one.part().competesWith(group));
    }

    private static Optional<DeferredTry> of(Outcome<Wallets> outcome, Wallets state, long untilNanos) {
        if (!(outcome instanceof Outcome.Logged<Wallets> logged
                && logged.events().get(0) instanceof TryEvent tried)) {
            return Optional.empty();
        }
        return tried.failure()
                .filter(no -> no.denial().why() == WalletRejection.INSUFFICIENT_FUNDS
                        || no.denial().why() == WalletRejection.REVERSAL_EXCEEDS_ORIGINAL
                        || no.isPassing())
                .map(no -> {
                    Share debit = tried.debit(no.leg());
                    // Any unit that comes back may be that of an earlier reversal.
                    long lacking = no.denial().why() == WalletRejection.INSUFFICIENT_FUNDS
                            ? -debit.amount() - no.denial().available()
                            : 1;
                    return new DeferredTry(
                            Id.of(tried.cause().arrival()),
                            tried.cause() instanceof TryBranch branch ? Optional.of(branch) : Optional.empty(),
                            tried.cause() instanceof TryPart part ? Optional.of(part) : Optional.empty(),
                            debit.account(),
                            no.isPassing()
                                    ? FREE_HOLDS
                                    : WalletWaits.standing(debit.account(), state)
                                                    .available()
                                            + lacking,
                            untilNanos);
                });
    }

    private static Records<Id, DeferredTry> rows(Wallets state) {
        return ((WalletState) state).deferred;
    }

    private boolean waits(Wallets state, long onHold) {
        if (needed == FREE_HOLDS) {
            return part.filter(one -> one.part().needsBusyHold(state)).isPresent();
        }
        Balances now = WalletWaits.standing(payer, state);
        long lacking = needed - now.available();
        return lacking > 0 && lacking <= now.held() - onHold && ((WalletState) state).hasInFlight();
    }

    private ChannelCommand<Wallets> message() {
        return branch.isPresent() ? branch.get() : part.orElseThrow();
    }

    /**
     * Decides a deferred try again.
     *
     * @param onHold the sum of the payer's open holds, which only committed rows tell; {@link #FINAL} ends the wait
     */
    @Message(value = 0x0137, format = 4)
    record ResumeTry(Id id, long onHold) implements WalletCommand, FreesSpace {
        static final long FINAL = Long.MAX_VALUE;

        /** As {@code onHold}, it abandons a try that would wait on. */
        static final long GIVE_WAY = -1;

        @Override
        public boolean isContinuation() {
            return true;
        }

        @Override
        public Outcome<Wallets> decide(Wallets state, Moment moment) {
            return rows(state).find(id).map(row -> resume(row, state, moment)).orElse(Outcome.answered(Answer.done()));
        }

        private Outcome<Wallets> resume(DeferredTry row, Wallets state, Moment moment) {
            Outcome<Wallets> outcome = row.message().decideNext(state, moment);
            // Before its deadline a try resumes because its hold was free. A queue that moves is no deadlock.
            boolean isRenewed = row.needed == FREE_HOLDS && row.untilNanos - moment.timeNanos() < WAIT_NANOS;
            Optional<DeferredTry> waiting = of(outcome, state, isRenewed ? deadline(moment) : row.untilNanos)
                    .filter(next -> onHold != FINAL && next.waits(state, next.payer.equals(row.payer) ? onHold : 0));
            if (waiting.isEmpty()) {
                return outcome;
            }
            // The payer has freed the id of the hold, so a receiver waits only for a cancel that is on its way.
            boolean isReceiver =
                    row.part.filter(one -> one.part().id().isReceiving()).isPresent();
            if (onHold == GIVE_WAY || (moment.timeNanos() >= row.untilNanos && !isReceiver)) {
                return abandon(outcome);
            }
            // All tries that wait for a hold resume together, and one gets it. The others need no new event.
            return row.needed == FREE_HOLDS && waiting.get().equals(row)
                    ? Outcome.answered(Answer.done())
                    : Outcome.logged(new TryDeferred(waiting.get()));
        }

        @Override
        public long touch(Wallets state) {
            return rows(state).find(id).map(row -> row.message().touch(state)).orElse(0L);
        }
    }

    /** A try has begun to wait, or waits on. */
    @Message(value = 0x01B7, format = 4)
    record TryDeferred(DeferredTry row) implements DescribedEvent<Wallets> {
        @Override
        public void evolve(Wallets state, Moment moment) {
            ((WalletState) state).takeTry(row.message().arrival());
            rows(state).put(row);
        }

        @Override
        public Command<Wallets> cause(Wallets state) {
            return causeOfWait(row.message(), 0, state);
        }
    }
}
