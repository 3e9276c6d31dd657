package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.Heritage;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.split.Division;
import io.windlass.kernel.split.Fork;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Counts the newest transfers of a partition, and those that would cross in a group of so many {@code partitions}. */
public record SplitSample(int partitions) implements Lookup<Wallets, Division.Traffic> {
    private static final int EVENTS_MAX = 500;
    private static final int SKIPPED_MAX = 2_000;

    /** Whether a child takes the account at a place, from 0. */
    public static boolean takesAccount(Wallets state, int place, Fork fork) {
        long handle = state.handleAt(place + 1L);
        return handle != 0 && fork.partitionOf(Heritage.slot(handle)) == fork.partition();
    }

    @Override
    public Finding<Wallets> ask(Wallets committed, Moment now, Consumer<Division.Traffic> found) {
        return new Finding.Traced<>(log -> {
            IntPredicate isSkipped = new EventSelection(Set.of(), Set.of(EventNames.TRANSFER_SUCCEEDED)).skipped();
            List<LoggedEvents.Logged<Wallets>> events = new ArrayList<>();
            long last = log.newest().sequence();
            long next = Math.max(log.ancestry().publishedAfter(), last - SKIPPED_MAX) + 1;
            while (next <= last && events.size() < EVENTS_MAX) {
                next = log.readOn(next, EVENTS_MAX - events.size(), isSkipped, events::add);
            }
            return state -> Lookup.done(found, count(state, events));
        });
    }

    private Division.Traffic count(Wallets state, List<LoggedEvents.Logged<Wallets>> events) {
        List<Transfer> transfers =
                RowNotFetchedException.readEach(events, logged -> Movement.completed(logged.event(), state)).stream()
                        .flatMap(List::stream)
                        .map(Movement::transfer)
                        .toList();
        Set<Long> due = partitions == 2 ? Set.copyOf(state.stripes().due(state)) : Set.of();
        Predicate<Id128> isStriped = name -> state.stripes().has(name) || due.contains(state.handleOf(name));
        return new Division.Traffic(
                transfers.size(),
                transfers.stream().filter(one -> crosses(state, one, isStriped)).count());
    }

    private boolean crosses(Wallets state, Transfer transfer, Predicate<Id128> isStriped) {
        Route both = Route.of(
                transfer.tenant(),
                state.prefixes.routed(transfer.tenant(), transfer.from().text()),
                state.prefixes.routed(transfer.tenant(), transfer.to().text()));
        return both.partition(partitions).isEmpty()
                && !isStriped.test(transfer.from().name())
                && !isStriped.test(transfer.to().name());
    }
}
