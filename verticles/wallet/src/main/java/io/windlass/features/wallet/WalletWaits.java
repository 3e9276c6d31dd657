package io.windlass.features.wallet;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.holds.HoldGroup;
import io.windlass.features.wallet.holds.HoldGroupEvent;
import io.windlass.features.wallet.holds.Holds;
import io.windlass.features.wallet.holds.TryPart;
import io.windlass.features.wallet.index.PaymentIndex;
import io.windlass.features.wallet.ledger.Denial;
import io.windlass.features.wallet.ledger.Note;
import io.windlass.features.wallet.ledger.NotedTransfer;
import io.windlass.features.wallet.ledger.PostingEvent;
import io.windlass.features.wallet.ledger.Spending;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletEvent;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.StripeLock;
import io.windlass.features.wallet.tcc.FailedLeg;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.features.wallet.tcc.TryBranch;
import io.windlass.kernel.channel.ChannelCommand;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.feature.WaitingFeature;
import io.windlass.kernel.record.Records;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.rule.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Lets a request wait while it lacks only money that is in flight, or names an account that is locked. */
interface WalletWaits extends WaitingFeature<Wallets> {
    /** The try of another partition may be deferred, and the payment of a client may be listed. */
    @Override
    default Outcome<Wallets> decide(Command<Wallets> command, Wallets decided, Moment moment) {
        if (!decided.prefixes.isEmpty() && new StaleRoutes(decided.prefixes, moment.partition()).has(command)) {
            return Outcome.answered(SharedTable.STALE);
        }
        Outcome<Wallets> outcome = command.decide(decided, moment);
        return command instanceof TryBranch || command instanceof TryPart
                ? DeferredTry.instead(outcome, decided, moment)
                : PaymentIndex.complete(command, outcome, decided, moment);
    }

    /** Only customers can run out of money, so the order of other payers changes no outcome. */
    @Override
    default List<Id128> sources(Command<Wallets> command, Wallets decided) {
        return legs(command).stream()
                .map(leg -> leg.from().name())
                .filter(name -> decided.view(name, decided.debited())
                        && decided.debited().isCustomer())
                .toList();
    }

    @Override
    default List<Id128> targets(Command<Wallets> command) {
        return legs(command).stream().map(leg -> leg.to().name()).toList();
    }

    @Override
    default boolean isLocked(Wallets decided) {
        return decided.stripes().locks().count() > 0;
    }

    @Override
    default Optional<BooleanSupplier> obstacle(
            Command<Wallets> command, Event<Wallets> outcome, Wallets decided, Wallets committed, Set<?> awaited) {
        if (isLocked(decided) && namesLocked(command, outcome, decided)) {
            return Optional.of(() -> namesLocked(command, outcome, decided));
        }
        if (outcome instanceof HoldGroupEvent.HoldGroupBegun begun && DeferredTry.isBefore(begun.group(), committed)) {
            return Optional.of(() -> DeferredTry.isBefore(begun.group(), committed));
        }
        if (awaited.isEmpty()
                && !((WalletState) decided).hasInFlight()
                && !(outcome instanceof HoldGroupEvent.HoldGroupRefused refused
                        && refused.failure().isPassing())) {
            return Optional.empty();
        }
        Optional<FailedLeg> failure = failure(outcome);
        List<Transfer> legs = legs(command);
        if (legs.isEmpty() || (failure.isEmpty() && !legs.get(0).note().is(Note.SWEEP))) {
            return Optional.empty();
        }
        Transfer leg = ((Spending) command).spentBy(failure.map(FailedLeg::leg).orElse(0));
        Id128 payer = leg.from().name();
        // A sweep wants every further unit.
        Denial denial = failure.map(FailedLeg::denial).orElse(new Denial(WalletRejection.INSUFFICIENT_FUNDS, 0));
        BooleanSupplier obstacle = switch (denial.why()) {
            case INSUFFICIENT_FUNDS ->
                awaited.contains(payer) && !decided.stripes().has(payer)
                        ? () -> true
                        : shortage(payer, Math.max(1, leg.amount() - denial.available()), decided, committed);
            case REVERSAL_EXCEEDS_ORIGINAL -> shortage(payer, 1, decided, committed);
            // A hold that is free has changed since the edge read it, and only a retry reads it again.
            case HOLD_IN_USE ->
                command instanceof HoldGroup group && group.needsBusyHold(decided)
                        ? () -> group.needsBusyHold(decided)
                        : () -> true;
            default -> () -> false;
        };
        return Optional.of(obstacle).filter(BooleanSupplier::getAsBoolean);
    }

    /**
     * Holds while {@code missing} units may come back to the payer. Held money is in flight unless an open hold has it,
     * which only the committed rows tell.
     */
    private static BooleanSupplier shortage(Id128 payer, long missing, Wallets decided, Wallets committed) {
        long before = standing(payer, decided).available();
        return () -> {
            Balances now = standing(payer, decided);
            Balances then = standing(payer, committed);
            long lacking = missing - (now.available() - before);
            boolean isCommitted = now.held() == then.held() && now.posted() >= then.posted();
            return lacking > 0
                    && !decided.stripes().has(payer)
                    && now.held() - (isCommitted ? Holds.of(committed).heldBy(payer) : 0) >= lacking;
        };
    }

    static Balances standing(Id128 name, Wallets state) {
        return state.find(name).map(WalletAccount::standing).orElse(Balances.opened(0));
    }

    /** Only the outcome tells the accounts of a hold. The lock of a sweep's payer is its own. */
    private static boolean namesLocked(Command<Wallets> command, Event<Wallets> outcome, Wallets state) {
        Records<Id128, StripeLock> locks = state.stripes().locks();
        if (outcome instanceof HoldGroupEvent.HoldGroupBegun begun
                && begun.group().endsHolds()) {
            return locks.count() > 0;
        }
        if (!(command instanceof ChannelCommand<?>)
                && outcome instanceof PostingEvent posted
                && !(command instanceof NotedTransfer)
                && posted.postings().stream().anyMatch(one -> locks.contains(state.nameOf(one.handle())))) {
            return true;
        }
        return legs(command).stream()
                .anyMatch(leg -> locks.contains(leg.to().name())
                        || (locks.contains(leg.from().name()) && !leg.note().is(Note.SWEEP)));
    }

    /** The money that a request moves or reserves; nothing for the steps of requests that are under way. */
    private static List<Transfer> legs(Command<Wallets> command) {
        return command instanceof Spending spending ? spending.spent() : List.of();
    }

    private static Optional<FailedLeg> failure(Event<Wallets> event) {
        if (event instanceof GroupEvent.GroupRefused group) {
            return Optional.of(group.failure());
        }
        if (event instanceof HoldGroupEvent.HoldGroupRefused group) {
            return Optional.of(group.failure());
        }
        return event instanceof WalletEvent single ? single.denied().map(no -> new FailedLeg(0, no)) : Optional.empty();
    }
}
