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

/** Samples the recent transfers of a partition, and those that would cross in a group of so many {@code partitions}. */
public record SplitSample(int partitions) implements Lookup<Wallets, Division.Traffic> {
    /** A batch logs its local transfers before its Sagas end, so the sample is spread over many batches. */
    private static final int RECENT_EVENTS = 100_000;

    private static final int STRETCHES = 100;
    private static final int STRETCH_EVENTS = 10;

    /** Whether a child takes the account at a place, from 0. */
    public static boolean takesAccount(Wallets state, int place, Fork fork) {
        long handle = state.handleAt(place + 1L);
        return handle != 0 && fork.partitionOf(Heritage.slot(handle)) == fork.partition();
    }

    @Override
    public Finding<Wallets> ask(Wallets committed, Moment now, Consumer<Division.Traffic> found) {
        return new Finding.Traced<>(log -> {
            IntPredicate isSkipped =
                    new EventSelection(Set.of(), Set.of(EventNames.TRANSFER_SUCCEEDED), false).skipped();
            List<LoggedEvents.Logged<Wallets>> events = new ArrayList<>();
            long last = log.newest().sequence();
            long first = Math.max(log.ancestry().publishedAfter(), last - RECENT_EVENTS) + 1;
            long stride = Math.max(STRETCH_EVENTS, (last - first) / STRETCHES + 1);
            for (long start = first; start <= last; start += stride) {
                long end = Math.min(last + 1, start + STRETCH_EVENTS);
                long next = start;
                while (next < end) {
                    next = log.readOn(next, (int) (end - next), isSkipped, logged -> {
                        if (logged.moment().sequence() < end) {
                            events.add(logged);
                        }
                    });
                }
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
                transfers.stream()
                        .filter(one -> crosses(state, one, partitions, isStriped))
                        .count(),
                transfers.stream()
                        .filter(one -> crosses(state, one, partitions / 2, state.stripes()::has))
                        .count());
    }

    private static boolean crosses(Wallets state, Transfer transfer, int partitions, Predicate<Id128> isStriped) {
        Route both = Route.of(
                transfer.tenant(),
                state.prefixes.routed(transfer.tenant(), transfer.from().text()),
                state.prefixes.routed(transfer.tenant(), transfer.to().text()));
        return both.partition(partitions).isEmpty()
                && !isStriped.test(transfer.from().name())
                && !isStriped.test(transfer.to().name());
    }
}
