package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.IdsClaimed;
import io.windlass.features.wallet.ledger.Stripes;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects the outcomes and the claims that the partitions have for the id of a payment.
 *
 * @param <T> the result of reading a single transfer
 */
final class IdMatches<T> {
    private final Sought<T> sought;
    private final List<Match<T>> matches = new ArrayList<>();
    private final Deque<IdClaim> claims = new ArrayDeque<>();
    private boolean isAmbiguous;
    private int first;

    /** Either a single transfer, or a capture or group. */
    record Match<T>(boolean hasMoved, Optional<T> single, Optional<Transaction> transaction) {
        boolean isCapture() {
            return transaction.filter(found -> !found.isGroup()).isPresent();
        }

        /** Whether it is a group that was refused for repeating a capture, and so no payment of its own. */
        boolean isRepetition() {
            return transaction
                    .flatMap(Transaction::failure)
                    .filter(no -> no.denial().why() == WalletRejection.IDEMPOTENCY_MISMATCH)
                    .isPresent();
        }
    }

    /**
     * The findings of one partition.
     *
     * @param claim that of a transfer or a group
     * @param capture the claim of a capture
     */
    private record Part<T>(
            int partition,
            Optional<Match<T>> match,
            Optional<IdClaim> claim,
            Optional<IdClaim> capture,
            boolean isAmbiguous) {}

    IdMatches(WantedPayment wanted, TransferSearch.Reader<T> single, boolean readsLegs) {
        this.sought = new Sought<>(
                wanted.payer(),
                wanted.isStriped(),
                wanted.id().value(),
                wanted.to(),
                single,
                readsLegs,
                wanted.affinity());
    }

    Step<Wallets, List<Match<T>>> byId(Id128 scope, IntStream indexes) {
        return read(indexes, new ById<>(sought, scope));
    }

    Step<Wallets, List<Match<T>>> byClaim(IdClaim claim) {
        return read(claim.deciders(first), new ByClaim<>(sought, claim));
    }

    private Step<Wallets, List<Match<T>>> read(IntStream indexes, Lookup<Wallets, Part<T>> lookup) {
        Map<Integer, Lookup<Wallets, Part<T>>> lookups = new TreeMap<>();
        indexes.forEach(index -> lookups.put(index, lookup));
        return Plan.readEach(lookups).map(parts -> {
            parts.forEach(this::add);
            return matches;
        });
    }

    private void add(int index, Part<T> part) {
        first = part.partition - index;
        part.match.ifPresent(matches::add);
        part.claim.ifPresent(claims::addFirst);
        part.capture.ifPresent(claims::addLast);
        isAmbiguous |= part.isAmbiguous;
    }

    /** The number of the group's lowest partition, once any has answered. */
    int first() {
        return first;
    }

    /** Removes the next claim to follow. That of a transfer or a group is of no use once its outcome was found. */
    Optional<IdClaim> takeClaim() {
        claims.removeIf(claim -> !matches.isEmpty() && claim.scope().equals(sought.payer));
        return Optional.ofNullable(claims.pollFirst());
    }

    /** Whether captures of several holds have the id. */
    boolean isAmbiguous() {
        return isAmbiguous;
    }

    /** The payment; {@code isStriped} and {@code affinity} tell what the edge knows of its payer. */
    private record Sought<T>(
            Id128 payer,
            boolean isStriped,
            Id128 id,
            Optional<String> to,
            TransferSearch.Reader<T> single,
            boolean readsLegs,
            @Since(5) Optional<Id128> affinity) {
        boolean isMisrouted(Wallets committed) {
            return (!isStriped && committed.stripes().has(payer))
                    || affinity.filter(committed.prefixes::spreads).isPresent();
        }

        /** A transfer is shown where it would be decided now, and all else at the home of its payer. */
        private static boolean isShownHere(Transfer first, boolean isSingle, Wallets state, Moment logged) {
            String home = state.prefixes.routed(first.tenant(), first.from().text());
            String anchor = state.stripes().has(first.from().name())
                    ? Stripes.anchor(first, state.stripes().has(first.to().name()), state.prefixes::routed)
                    : home;
            return state.heritage().answersFor(logged, first.tenant(), isSingle ? anchor : home, home, anchor);
        }

        Optional<Match<T>> match(Event<Wallets> event, Wallets state, Moment moment) {
            if (event instanceof TransferEvent transfer && (!transfer.isGroup() || !readsLegs)) {
                boolean isWanted = transfer.isGroup()
                        || (transfer.transfer(state).from().name().equals(payer)
                                && to.map(transfer.transfer(state).to().text()::equals)
                                        .orElse(true));
                return isWanted && isShownHere(transfer.transfer(state), !transfer.isGroup(), state, moment)
                        ? Optional.of(new Match<>(
                                transfer.hasMoved(),
                                Optional.of(single.read(transfer, state, moment)),
                                Optional.empty()))
                        : Optional.empty();
            }
            if (!readsLegs) {
                return Optional.empty();
            }
            // The id of a hold leads to the group that has placed it, which has another id.
            return Transaction.of(event, state, moment)
                    .filter(found -> found.head().transfer().id().value().equals(id))
                    .filter(found -> isShownHere(found.head().transfer(), false, state, moment))
                    .map(found -> new Match<>(found.hasMoved(), Optional.empty(), Optional.of(found)));
        }
    }

    /** Asks one partition for the outcome of the id, however old, or for its beginning. */
    private record ById<T>(Sought<T> sought, Id128 scope) implements Lookup<Wallets, Part<T>> {
        private Id128 captures() {
            return IdClaim.Scope.CAPTURES.of(sought.payer);
        }

        private Id128 ambiguous() {
            return IdClaim.Scope.AMBIGUOUS_CAPTURES.of(sought.payer);
        }

        @Override
        public void need(Wallets committed) {
            Stream.of(scope, captures(), ambiguous()).forEach(one -> committed.needId(one, sought.id));
        }

        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now, Consumer<Part<T>> found) {
            if (sought.isMisrouted(committed)) {
                return new Finding.Found<>(SharedTable.STALE);
            }
            Id128 id = sought.id;
            long sequence = committed.sequenceOf(scope, id);
            long capture = scope.equals(sought.payer) && !committed.stripes().isAway(scope, now)
                    ? committed.sequenceOf(captures(), id)
                    : 0;
            boolean isAmbiguous = capture != 0 && committed.sequenceOf(ambiguous(), id) != 0;
            BiFunction<Optional<Match<T>>, Optional<IdClaim>, Finding<Wallets>> rest = (match, claim) -> capture == 0
                    ? Lookup.done(found, new Part<>(now.partition(), match, claim, Optional.empty(), false))
                    : new Finding.Logged<>(
                            capture,
                            (state, event, moment) -> Lookup.done(
                                    found,
                                    new Part<>(
                                            now.partition(),
                                            match,
                                            claim,
                                            IdsClaimed.find(event, captures(), id),
                                            isAmbiguous)));
            return sequence == 0
                    ? rest.apply(Optional.empty(), Optional.empty())
                    : new Finding.Logged<>(
                            sequence,
                            (state, event, moment) ->
                                    rest.apply(sought.match(event, state, moment), IdsClaimed.find(event, scope, id)));
        }
    }

    private record ByClaim<T>(Sought<T> sought, IdClaim claim) implements Lookup<Wallets, Part<T>> {
        @Override
        public void need(Wallets committed) {
            committed.needId(claim.owner(), claim.id());
        }

        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now, Consumer<Part<T>> found) {
            long sequence = committed.sequenceOf(claim.owner(), claim.id());
            return sequence == 0
                    ? Lookup.done()
                    : new Finding.Logged<>(
                            sequence,
                            (state, event, moment) -> Lookup.done(
                                    found,
                                    new Part<>(
                                            now.partition(),
                                            sought.match(event, state, moment),
                                            Optional.empty(),
                                            Optional.empty(),
                                            false)));
        }
    }
}
