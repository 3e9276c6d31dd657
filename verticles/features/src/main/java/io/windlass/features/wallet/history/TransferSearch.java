package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Finds what a transaction id of a payer leads to. Used for one request, in rounds:
 *
 * <pre>
 *  1  the payer's partition, or all for a striped payer: an outcome, or a claim
 *  2  the partition that a claim names: a group of another first payer, or a capture
 *  3  of a group with hold legs, the parts that have moved its money
 *  4  of a capture or a group, the reversals in all partitions
 * </pre>
 */
public final class TransferSearch implements Verb.Gathering<Wallets> {
    private final WantedPayment wanted;
    private final IdMatches matches;
    private final Optional<Function<Transaction, Answer>> whole;
    private int first;
    private Round round;

    /** Makes an answer of the event of a single transfer, on the loop of its partition. */
    public interface Reader {
        Answer read(TransferEvent event, Wallets state, Moment moment);
    }

    /** A round; {@code then} is empty after it has begun another one. */
    private record Round(
            BiPredicate<Integer, Integer> asks,
            Question<Wallets> question,
            Supplier<Optional<Answer>> then) {}

    /** {@code whole} answers for captures and groups; without it {@code single} gets groups too. */
    public TransferSearch(
            WantedPayment wanted, Reader single, Optional<Function<Transaction, Answer>> whole) {
        this.wanted = wanted;
        this.whole = whole;
        this.matches = new IdMatches(wanted, single, whole.isPresent());
        this.round = new Round(wanted::mayBeIn, matches.byId(), this::found);
    }

    /** The search of a request with {@link WantedPayment#FIELDS}. */
    public static TransferSearch of(
            Request request, Reader single, Optional<Function<Transaction, Answer>> whole) {
        return new TransferSearch(WantedPayment.of(request), single, whole);
    }

    @Override
    public boolean asks(int index, int partitions) {
        return round.asks.test(index, partitions);
    }

    @Override
    public Question<Wallets> question(int index) {
        return new Question<>() {
            @Override
            public void need(Wallets committed) {
                round.question.need(committed);
            }

            @Override
            public Finding<Wallets> ask(Wallets committed, Moment now) {
                first = now.partition() - index;
                return wanted.isMisrouted(committed)
                        ? new Finding.Found<>(SharedTable.STALE)
                        : round.question.ask(committed, now);
            }
        };
    }

    @Override
    public Optional<Answer> answer() {
        return round.then.get();
    }

    private Optional<Answer> next(Round next) {
        round = next;
        return Optional.empty();
    }

    private Optional<Answer> found() {
        List<IdMatches.Match> all = matches.all();
        List<IdMatches.Match> moved = all.stream().filter(IdMatches.Match::hasMoved).toList();
        if (moved.size() > 1) {
            return Optional.of(WantedPayment.SEVERAL_RECEIVERS);
        }
        if (!all.isEmpty()) {
            IdMatches.Match match = moved.isEmpty() ? all.get(0) : moved.get(0);
            return match.transaction().isEmpty()
                    ? Optional.of(match.answer())
                    : readLegs(match.transaction().get());
        }
        Optional<IdClaim> claim = matches.takeClaim();
        if (claim.isEmpty()) {
            return Optional.of(WantedPayment.NOT_FOUND);
        }
        if (matches.isAmbiguous(claim.get())) {
            return Optional.of(WantedPayment.SEVERAL_HOLDS);
        }
        return next(
                new Round(
                        (index, partitions) -> first + index == claim.get().partition(),
                        matches.byClaim(claim.get()),
                        this::found));
    }

    private Optional<Answer> readLegs(Transaction found) {
        if (!found.hasMoved()) {
            return Optional.of(whole.orElseThrow().apply(found));
        }
        List<Transaction.Part> legs = new ArrayList<>(found.legs());
        return next(
                new Round(
                        (index, partitions) ->
                                found.confirms().stream()
                                        .anyMatch(at -> at.partition() == first + index),
                        (state, now) ->
                                read(
                                        found.confirms().stream()
                                                .filter(at -> at.partition() == now.partition())
                                                .iterator(),
                                        now,
                                        legs),
                        () -> readReversals(found.with(legs))));
    }

    private static Finding<Wallets> read(
            Iterator<Moment> confirms, Moment now, List<Transaction.Part> legs) {
        if (!confirms.hasNext()) {
            return IdMatches.KEPT;
        }
        long sequence = confirms.next().sequence();
        return sequence > now.sequence()
                ? new Finding.Found<>(SharedTable.STALE)
                : new Finding.Logged<>(
                        sequence,
                        (state, event, moment) -> {
                            legs.addAll(Transaction.parts(Movement.completed(event, state), state));
                            return read(confirms, now, legs);
                        });
    }

    /** Only the partition that pays the reversals of a leg has their row. */
    private Optional<Answer> readReversals(Transaction found) {
        List<Transaction.Part> legs = new ArrayList<>(found.legs());
        Question<Wallets> read =
                (state, now) -> {
                    legs.replaceAll(
                            part -> {
                                Reversal reversal = state.reversals().ofPart(found.key(part));
                                return reversal.amount() == 0
                                        ? part
                                        : new Transaction.Part(
                                                part.transfer(),
                                                part.leg(),
                                                part.money(),
                                                reversal);
                            });
                    return IdMatches.KEPT;
                };
        return next(
                new Round(
                        (index, partitions) -> true,
                        read,
                        () -> Optional.of(whole.orElseThrow().apply(found.with(legs)))));
    }
}
