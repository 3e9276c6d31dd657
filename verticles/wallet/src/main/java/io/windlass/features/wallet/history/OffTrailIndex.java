package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.EventNames;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.legacy.TransferEnded;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.LoggedEvents.Logged;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Finds the events that concern an account without changing it, so that its links pass them by: refusals, and holds for
 * it in other partitions. The first reader of a stretch of the log scans it for all accounts. Any thread.
 */
public final class OffTrailIndex {
    /** With 16 bytes for each, beyond which the oldest stretches are forgotten. */
    private static final int ENTRIES_MAX = 1 << 19;

    /** A stretch takes in its successor until it has so many entries. */
    private static final int JOINED_MAX = 1_024;

    private static final int STRETCH_ENTRIES = 8;

    /** Bounds the time for which a scan occupies the partition's loop. */
    private static final int CANDIDATES_MAX = 256;

    private static final Set<Integer> TYPES = new EventSelection(
                    Set.of(),
                    EventNames.ALL.stream()
                            .filter(name -> !EventSelection.isOnTrail(name))
                            .collect(Collectors.toSet()),
                    false)
            .sources();

    private final NavigableMap<Long, Stretch> stretches = new TreeMap<>();
    private int entries;

    /** The sequences {@code [first, next)}, with pairs of an account's hash and the sequence of its event. */
    private record Stretch(long first, long next, long[] pairs) {
        int weight() {
            return STRETCH_ENTRIES + pairs.length / 2;
        }
    }

    /**
     * The result of a search up to {@code next}.
     *
     * @param candidates the events from {@code scannedFrom} on that may concern any account
     */
    record Search(List<Logged<Wallets>> found, List<Logged<Wallets>> candidates, long scannedFrom, long next) {}

    /** Looks for about {@code limit} events from {@code first} to {@code last}, on the worker. */
    Search search(LoggedEvents<Wallets> log, int tenant, String accountId, long first, long last, int limit) {
        long wanted = hash(tenant, accountId);
        List<Logged<Wallets>> found = new ArrayList<>();
        long next = first;
        for (Optional<Stretch> known = holding(next); known.isPresent() && next <= last; known = holding(next)) {
            long[] pairs = known.get().pairs;
            for (int i = 0; i < pairs.length; i += 2) {
                if (pairs[i] == wanted && pairs[i + 1] >= next && pairs[i + 1] <= last) {
                    if (found.size() == limit) {
                        return new Search(found, List.of(), pairs[i + 1], pairs[i + 1]);
                    }
                    found.add(log.at(pairs[i + 1]).orElseThrow());
                }
            }
            next = known.get().next;
        }
        long from = next;

        List<Logged<Wallets>> candidates = new ArrayList<>();
        while (next <= last && candidates.size() < CANDIDATES_MAX && next - from < EventScan.SKIPPED_MAX) {
            next = log.readOn(next, CANDIDATES_MAX, type -> !TYPES.contains(type), logged -> {
                if (logged.moment().sequence() <= last
                        && !(logged.event() instanceof TransferEnded ended && ended.hasMoved())) {
                    candidates.add(logged);
                }
            });
        }
        return new Search(found, candidates, from, Math.max(from, Math.min(next, last + 1)));
    }

    /** Indexes what a search has scanned, on the partition's loop. Returns all that it has found for the account. */
    List<Logged<Wallets>> complete(Search search, int tenant, String accountId, Wallets state) {
        List<Set<Long>> accounts =
                RowNotFetchedException.readEach(search.candidates, logged -> passedBy(logged, state));
        List<Logged<Wallets>> found = new ArrayList<>(search.found);
        LongStream.Builder pairs = LongStream.builder();
        long wanted = hash(tenant, accountId);
        // A search goes on through a later stretch, so that its page is full.
        long next = Math.min(search.next, nextKnown(search.scannedFrom));
        for (int i = 0; i < accounts.size(); i++) {
            Logged<Wallets> logged = search.candidates.get(i);
            long sequence = logged.moment().sequence();
            if (sequence < next) {
                accounts.get(i).forEach(account -> pairs.add(account).add(sequence));
            }
            if (accounts.get(i).contains(wanted)) {
                found.add(logged);
            }
        }
        add(new Stretch(search.scannedFrom, next, pairs.build().toArray()));
        return found;
    }

    private static Set<Long> passedBy(Logged<Wallets> logged, Wallets state) {
        Set<String> changed = AccountStep.all(logged.event()).stream()
                .map(step -> state.idOf(step.handle()))
                .collect(Collectors.toSet());
        return BusinessEvents.of(logged.event(), logged.moment(), state).stream()
                .filter(told -> !EventSelection.isOnTrail(told.name()))
                .flatMap(told -> told.subjects().stream()
                        .filter(id -> !id.isEmpty() && !changed.contains(id))
                        .map(id -> hash(told.tenant(), id)))
                .collect(Collectors.toSet());
    }

    private static long hash(int tenant, String accountId) {
        return Wallets.name(tenant, accountId).low();
    }

    private synchronized Optional<Stretch> holding(long sequence) {
        return Optional.ofNullable(stretches.floorEntry(sequence))
                .map(Map.Entry::getValue)
                .filter(one -> sequence < one.next);
    }

    private synchronized long nextKnown(long sequence) {
        return Optional.ofNullable(stretches.ceilingKey(sequence)).orElse(Long.MAX_VALUE);
    }

    /** Drops a stretch that another reader has scanned meanwhile. */
    private synchronized void add(Stretch stretch) {
        if (stretch.first == stretch.next
                || holding(stretch.first).isPresent()
                || nextKnown(stretch.first) < stretch.next) {
            return;
        }
        Optional<Stretch> before = holding(stretch.first - 1).filter(one -> one.weight() < JOINED_MAX);
        Stretch joined = before.map(one -> new Stretch(
                        one.first,
                        stretch.next,
                        LongStream.concat(LongStream.of(one.pairs), LongStream.of(stretch.pairs))
                                .toArray()))
                .orElse(stretch);
        entries += joined.weight() - before.map(Stretch::weight).orElse(0);
        stretches.put(joined.first, joined);
        while (entries > ENTRIES_MAX) {
            entries -= stretches.pollFirstEntry().getValue().weight();
        }
    }
}
