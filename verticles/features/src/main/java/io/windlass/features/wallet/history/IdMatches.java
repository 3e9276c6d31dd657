package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.IdsClaimed;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Event;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the outcomes and the claims that the partitions have for the id of a payment. */
final class IdMatches {
    static final Finding<Wallets> KEPT = new Finding.Found<>(PartitionParts.KEPT);

    private final WantedPayment wanted;
    private final Id128 payer;
    private final TransferSearch.Reader single;
    private final boolean readsLegs;
    private final List<Match> matches = new ArrayList<>();
    private final Deque<IdClaim> claims = new ArrayDeque<>();
    private boolean isAmbiguous;

    /** Either a single transfer with its answer, or a capture or group. */
    record Match(boolean hasMoved, Answer answer, Optional<Transaction> transaction) {}

    IdMatches(WantedPayment wanted, TransferSearch.Reader single, boolean readsLegs) {
        this.wanted = wanted;
        this.payer = wanted.payer();
        this.single = single;
        this.readsLegs = readsLegs;
    }

    Question<Wallets> byId() {
        return new ById(wanted.scope());
    }

    Question<Wallets> byClaim(IdClaim claim) {
        return new ByClaim(claim);
    }

    List<Match> all() {
        return matches;
    }

    /**
     * Removes the next claim to follow; those of transfers and groups precede those of captures.
     */
    Optional<IdClaim> takeClaim() {
        return Optional.ofNullable(claims.pollFirst());
    }

    /** Whether the claim is that of one among several captures with the id. */
    boolean isAmbiguous(IdClaim claim) {
        return isAmbiguous && !claim.scope().equals(payer);
    }

    /** Asks one partition for the outcome of the id, however old, or for its beginning. */
    private final class ById implements Question<Wallets> {
        private final Id128 scope;
        private final Id128 id = wanted.id().value();
        private final Id128 captures = IdClaim.Scope.CAPTURES.of(payer);
        private final Id128 ambiguous = IdClaim.Scope.AMBIGUOUS_CAPTURES.of(payer);

        ById(Id128 scope) {
            this.scope = scope;
        }

        @Override
        public void need(Wallets committed) {
            Stream.of(scope, captures, ambiguous).forEach(one -> committed.needId(one, id));
        }

        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now) {
            long sequence = committed.sequenceOf(scope, id);
            long capture = scope.equals(payer) ? committed.sequenceOf(captures, id) : 0;
            isAmbiguous |= capture != 0 && committed.sequenceOf(ambiguous, id) != 0;
            Finding<Wallets> rest =
                    capture == 0
                            ? KEPT
                            : new Finding.Logged<>(
                                    capture,
                                    (state, event, moment) -> {
                                        IdsClaimed.find(event, captures, id)
                                                .ifPresent(claims::addLast);
                                        return KEPT;
                                    });
            return sequence == 0
                    ? rest
                    : new Finding.Logged<>(
                            sequence,
                            (state, event, moment) -> {
                                IdsClaimed.find(event, scope, id).ifPresent(claims::addFirst);
                                keep(event, state, moment);
                                return rest;
                            });
        }
    }

    private final class ByClaim implements Question<Wallets> {
        private final IdClaim claim;

        ByClaim(IdClaim claim) {
            this.claim = claim;
        }

        @Override
        public void need(Wallets committed) {
            committed.needId(claim.owner(), claim.id());
        }

        @Override
        public Finding<Wallets> ask(Wallets committed, Moment now) {
            long sequence = committed.sequenceOf(claim.owner(), claim.id());
            return sequence == 0
                    ? KEPT
                    : new Finding.Logged<>(
                            sequence,
                            (state, event, moment) -> {
                                keep(event, state, moment);
                                return KEPT;
                            });
        }
    }

    private void keep(Event<Wallets> event, Wallets state, Moment moment) {
        if (event instanceof TransferEvent transfer && (!transfer.isGroup() || !readsLegs)) {
            if (transfer.isGroup()
                    || wanted.to().map(transfer.transfer(state).to().text()::equals).orElse(true)) {
                matches.add(
                        new Match(
                                transfer.hasMoved(),
                                single.read(transfer, state, moment),
                                Optional.empty()));
            }
        } else if (readsLegs) {
            // The id of a hold leads to the group that has placed it, which has another id.
            Transaction.of(event, state, moment)
                    .filter(
                            found ->
                                    found.head()
                                            .transfer()
                                            .id()
                                            .value()
                                            .equals(wanted.id().value()))
                    .ifPresent(
                            found ->
                                    matches.add(
                                            new Match(
                                                    found.hasMoved(),
                                                    WantedPayment.NOT_FOUND,
                                                    Optional.of(found))));
        }
    }
}
