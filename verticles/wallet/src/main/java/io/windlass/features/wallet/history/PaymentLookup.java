package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.holds.HoldCommand;
import io.windlass.features.wallet.holds.HoldEvent;
import io.windlass.features.wallet.holds.HoldGroupEvent;
import io.windlass.features.wallet.holds.HoldLeg;
import io.windlass.features.wallet.holds.PlaceHold;
import io.windlass.features.wallet.index.PaymentIndex;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.IdsClaimed;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.tcc.GroupEvent;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.LoggedEvents;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.AgeingLists;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the payments of one partition by reference, or else by id, and reads only their events. An id counts for its
 * payer, so it is tried with each account; a second index of all ids would slow down every transfer. Earlier
 * formats have no {@link PaymentIndex}, so their part of the log is scanned for the id.
 *
 * @param readsAncestors whether not only an heir searches its ancestors' events, since it forgets departed payers
 */
record PaymentLookup(
        int tenant,
        Optional<String> reference,
        EventPage.Search search,
        EventCursor place,
        int limit,
        @Since(5) boolean readsAncestors)
        implements Lookup<Wallets, PaymentLookup.Part> {
    /** The accounts that are tried before other work gets its turn. */
    private static final int ACCOUNTS_MAX = 4_096;

    private static final int SCAN_BATCH = 256;

    /** A payment, the event that gives it its place in the pages, and the holds that it has placed. */
    record Hit(Moment place, Transaction payment, @Since(5) List<HoldCommand.Target> holds) {}

    /** See {@link EventScan.Part}. */
    record Part(int partition, List<Hit> hits, long next, long end, List<Long> ends) {}

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Part> own) {
        Optional<Answer> refusal = place.refusal(now);
        if (refusal.isPresent()) {
            return new Finding.Found<>(refusal.get());
        }
        Walk walk = new Walk(
                now,
                readsAncestors ? 0 : state.heritage().ancestry(now).publishedAfter(),
                reference.isPresent() ? 0 : state.checkpoints().since(),
                own);
        walk.addListed(state);
        return walk.tryAccounts(
                state, reference.isPresent() ? 0 : state.heritage().nameCount());
    }

    /** One search. Each step may be repeated. */
    private final class Walk {
        private final long after;
        private final long end;
        private final Consumer<Part> own;

        /** The last event that may have an earlier format. */
        private final long unindexed;

        /** The sequence of each payment's event or claim, by its place. One beyond the limit begins the next page. */
        private final SortedMap<Long, Long> found = new TreeMap<>();

        Walk(Moment now, long inherited, long unindexed, Consumer<Part> own) {
            this.after = Math.max(place.after(now), inherited);
            this.end = place.end(now);
            this.unindexed = Math.min(end, unindexed);
            this.own = own;
        }

        void addListed(Wallets state) {
            Id128 name = reference
                    .map(text -> PaymentIndex.ofReference(tenant, text))
                    .orElseGet(() ->
                            PaymentIndex.ofId(tenant, search.transactionId().orElseThrow()));
            long first = state.lists().sizeAt(name, after - 1);
            long last = Math.min(first + limit, state.lists().size(name) - 1);
            RowNotFetchedException.readEach(
                    LongStream.rangeClosed(first, last).boxed().toList(), index -> {
                        AgeingLists.Entry entry =
                                state.lists().find(name, index).orElseThrow();
                        long payment =
                                state.lookUp(entry.bytes().u128(), entry.bytes().u128());
                        // The entry of a withdrawn group counts for the page, but leads to no payment.
                        return add(entry.sequence() + 1, payment == 0 ? entry.sequence() : payment);
                    });
        }

        Finding<Wallets> tryAccounts(Wallets state, int untried) {
            int count = Math.min(untried, state.heritage().nameCount());
            int rest = Math.max(0, count - ACCOUNTS_MAX);
            RowNotFetchedException.readEach(
                    IntStream.range(rest, count)
                            .mapToObj(state.heritage()::handleOfName)
                            .toList(),
                    handle -> tryAccount(state, handle));
            return new Finding.Traced<>(log -> rest == 0 ? read(log, scan(log)) : rows -> tryAccounts(rows, rest));
        }

        private boolean tryAccount(Wallets state, long handle) {
            if (state.tenantOf(handle) != tenant) {
                return false;
            }
            Id128 name = state.nameOf(handle);
            tryScope(state, name);
            return tryScope(state, IdClaim.Scope.CAPTURES.of(name))
                    && tryScope(state, IdClaim.Scope.AMBIGUOUS_CAPTURES.of(name));
        }

        private boolean tryScope(Wallets state, Id128 scope) {
            long sequence = state.lookUp(scope, search.transactionId().orElseThrow());
            return add(sequence, sequence);
        }

        /** Returns whether there is such an event. */
        private boolean add(long at, long sequence) {
            if (at > after && at <= end && sequence != 0) {
                found.put(at, sequence);
                if (found.size() > limit + 1) {
                    found.remove(found.lastKey());
                }
            }
            return sequence != 0;
        }

        /** Adds the unindexed events with the id; returns the sequence before which the search is complete. */
        private long scan(LoggedEvents<Wallets> log) {
            long first = 1 + Math.max(after, search.before(log));
            long last = Math.min(unindexed, search.last(log));
            long next = first;
            while (next <= last && next - first < EventScan.SKIPPED_MAX) {
                next = log.readOn(next, SCAN_BATCH, type -> false, logged -> {
                    long at = logged.moment().sequence();
                    if (at <= last && !found.containsKey(at) && search.mayMatch(logged.event())) {
                        add(at, at);
                    }
                });
            }
            return next <= last ? next : end + 1;
        }

        /** Reads the events before {@code stop}; a second round follows the claims of captures. */
        private Function<Wallets, Finding<Wallets>> read(LoggedEvents<Wallets> log, long stop) {
            long next = found.size() > limit ? Math.min(stop, found.lastKey()) : stop;
            Map<Moment, LoggedEvents.Logged<Wallets>> events = new LinkedHashMap<>();
            found.headMap(next).forEach((at, sequence) -> {
                // The scan gives an unindexed payment the place of its outcome.
                if (sequence <= end && (sequence > unindexed || sequence.equals(at))) {
                    events.put(log.moment(at), log.at(sequence).orElseThrow());
                }
            });
            int partition = log.newest().partition();
            return state -> {
                Map<Moment, Hit> hits = new LinkedHashMap<>();
                List<Boolean> followed = RowNotFetchedException.readEach(events.keySet(), at -> {
                    LoggedEvents.Logged<Wallets> logged = events.get(at);
                    payment(logged, state)
                            .filter(any -> !isListedAgain(at, logged, state))
                            .ifPresent(payment -> hits.putIfAbsent(
                                    logged.moment(), new Hit(at, payment, holds(logged.event(), payment))));
                    Optional<IdClaim> claim = capture(logged.event(), state);
                    claim.ifPresent(one -> add(at.sequence(), state.lookUp(one.owner(), one.id())));
                    return found.get(at.sequence()) != logged.moment().sequence();
                });
                return followed.contains(true)
                        ? new Finding.Traced<>(again -> read(again, stop))
                        : Lookup.done(
                                own,
                                new Part(
                                        partition,
                                        List.copyOf(hits.values()),
                                        next,
                                        end,
                                        log.ancestry().ends()));
            };
        }
    }

    /** The retry of a withdrawn group may have another entry. Only the last one before its beginning counts. */
    private boolean isListedAgain(Moment at, LoggedEvents.Logged<Wallets> logged, Wallets state) {
        long begun = beginning(logged).orElse(at).sequence();
        return begun > at.sequence()
                && reference
                        .map(text -> PaymentIndex.ofReference(tenant, text))
                        .filter(name -> state.lists().sizeAt(name, begun)
                                > state.lists().sizeAt(name, at.sequence()))
                        .isPresent();
    }

    /** The first event of a group; empty for other payments. */
    private static Optional<Moment> beginning(LoggedEvents.Logged<Wallets> logged) {
        Event<Wallets> event = logged.event();
        if (event instanceof GroupEvent.GroupEnded ended) {
            return Optional.of(ended.open().steps().get(0).moment());
        }
        if (event instanceof HoldGroupEvent.HoldGroupEnded ended) {
            return Optional.of(ended.open().begun());
        }
        return event instanceof GroupEvent || event instanceof HoldGroupEvent
                ? Optional.of(logged.moment())
                : Optional.empty();
    }

    /** Other claims lead to outcomes that their own payer's ids have. A scope's mask is its own inverse. */
    private static Optional<IdClaim> capture(Event<Wallets> event, Wallets state) {
        if (!(event instanceof IdsClaimed claimed)) {
            return Optional.empty();
        }
        return Optional.of(claimed.cause().claims().get(0))
                .filter(claim -> Stream.of(IdClaim.Scope.CAPTURES, IdClaim.Scope.AMBIGUOUS_CAPTURES)
                        .anyMatch(scope -> state.handleOf(scope.of(claim.scope())) != 0));
    }

    private List<HoldCommand.Target> holds(Event<Wallets> event, Transaction payment) {
        if (event instanceof HoldGroupEvent placed && payment.hasMoved()) {
            return placed.group().legs().stream()
                    .filter(leg -> leg.op() == HoldLeg.Op.HOLD)
                    .map(leg -> new HoldCommand.Target(
                            tenant, leg.from().account(), leg.terms().holdId()))
                    .toList();
        }
        return referencedHold(event)
                .map(order -> new HoldCommand.Target(tenant, order.from().text(), order.id()))
                .stream()
                .toList();
    }

    private Optional<Transfer> referencedHold(Event<Wallets> event) {
        return event instanceof HoldEvent hold && reference.isPresent()
                ? hold.placing()
                        .map(PlaceHold::order)
                        .filter(order -> order.note().reference().equals(reference))
                : Optional.empty();
    }

    private Optional<Transaction> payment(LoggedEvents.Logged<Wallets> logged, Wallets state) {
        Optional<Transaction> payment = logged.event() instanceof TransferEvent single && !single.isGroup()
                ? Optional.of(Transaction.ofTransfer(single, state, logged.moment()))
                : Transaction.of(logged.event(), state, logged.moment())
                        .or(() -> referencedHold(logged.event())
                                .map(order -> Transaction.ofHold(order, state, logged.moment())));
        // The id of a hold leads to the group that has placed it, which has another id.
        return payment.filter(one -> search.transactionId()
                .map(one.head().transfer().id().value()::equals)
                .orElse(true));
    }
}
