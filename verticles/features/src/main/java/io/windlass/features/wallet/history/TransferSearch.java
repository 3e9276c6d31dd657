package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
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
public final class TransferSearch<T> implements Verb.Gathering<Wallets> {
    private final IdMatches<T> matches;
    private final Function<T, Answer> single;
    private final Optional<Function<Transaction, Answer>> whole;
    private Round round;

    /**
     * Reads the event of a single transfer, on the loop of its partition; a record of plain data.
     */
    public interface Reader<T> {
        T read(TransferEvent event, Wallets state, Moment moment);
    }

    /** A round; {@code then} is empty after it has begun another one. */
    private record Round(
            BiPredicate<Integer, Integer> asks,
            IntFunction<BoundLookup<Wallets>> question,
            Supplier<Optional<Answer>> then) {}

    /** {@code whole} answers for captures and groups; without it {@code reader} gets groups too. */
    public TransferSearch(
            WantedPayment wanted,
            Reader<T> reader,
            Function<T, Answer> single,
            Optional<Function<Transaction, Answer>> whole) {
        this.single = single;
        this.whole = whole;
        this.matches = new IdMatches<>(wanted, reader, whole.isPresent());
        this.round = new Round(wanted::mayBeIn, index -> matches.byId(wanted.scope(), index), this::found);
    }

    /** The search of a request with {@link WantedPayment#FIELDS}. */
    public static TransferSearch<Answer> of(
            Request request, Reader<Answer> single, Optional<Function<Transaction, Answer>> whole) {
        return new TransferSearch<>(WantedPayment.of(request), single, answer -> answer, whole);
    }

    @Override
    public boolean asks(int index, int partitions) {
        return round.asks.test(index, partitions);
    }

    @Override
    public BoundLookup<Wallets> question(int index) {
        return round.question.apply(index);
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
        List<IdMatches.Match<T>> all = matches.all();
        List<IdMatches.Match<T>> moved =
                all.stream().filter(IdMatches.Match::hasMoved).toList();
        if (moved.size() > 1) {
            return Optional.of(WantedPayment.SEVERAL_RECEIVERS);
        }
        if (!all.isEmpty()) {
            IdMatches.Match<T> match = moved.isEmpty() ? all.get(0) : moved.get(0);
            return match.transaction().isEmpty()
                    ? match.single().map(single)
                    : readLegs(match.transaction().get());
        }
        Optional<IdClaim> claim = matches.takeClaim();
        if (claim.isEmpty()) {
            return Optional.of(WantedPayment.NOT_FOUND);
        }
        if (matches.isAmbiguous(claim.get())) {
            return Optional.of(WantedPayment.SEVERAL_HOLDS);
        }
        return next(new Round(
                (index, partitions) -> matches.first() + index == claim.get().partition(),
                index -> matches.byClaim(claim.get(), index),
                this::found));
    }

    private Optional<Answer> readLegs(Transaction found) {
        if (!found.hasMoved()) {
            return Optional.of(whole.orElseThrow().apply(found));
        }
        List<Transaction.Part> legs = new ArrayList<>(found.legs());
        return next(new Round(
                (index, partitions) ->
                        found.confirms().stream().anyMatch(at -> at.partition() == matches.first() + index),
                index -> new ReadLegs(found.confirms()).into(legs::addAll),
                () -> readReversals(found.with(legs))));
    }

    private record ReadLegs(List<Moment> confirms) implements Lookup<Wallets, List<Transaction.Part>> {
        @Override
        public Finding<Wallets> ask(Wallets state, Moment now, Consumer<List<Transaction.Part>> found) {
            return read(
                    confirms.stream()
                            .filter(at -> at.partition() == now.partition())
                            .iterator(),
                    now,
                    new ArrayList<>(),
                    found);
        }

        private static Finding<Wallets> read(
                Iterator<Moment> confirms,
                Moment now,
                List<Transaction.Part> legs,
                Consumer<List<Transaction.Part>> found) {
            if (!confirms.hasNext()) {
                return Lookup.done(found, legs);
            }
            long sequence = confirms.next().sequence();
            return sequence > now.sequence()
                    ? new Finding.Found<>(SharedTable.STALE)
                    : new Finding.Logged<>(sequence, (state, event, moment) -> {
                        legs.addAll(Transaction.parts(Movement.completed(event, state), state));
                        return read(confirms, now, legs, found);
                    });
        }
    }

    /** Only the partition that pays the reversals of a leg has their row. */
    private Optional<Answer> readReversals(Transaction found) {
        List<Transaction.Part> legs = new ArrayList<>(found.legs());
        Consumer<List<Reversal>> keep = reversals -> {
            for (int i = 0; i < legs.size(); i++) {
                Transaction.Part part = legs.get(i);
                if (reversals.get(i).amount() != 0) {
                    legs.set(i, new Transaction.Part(part.transfer(), part.leg(), part.money(), reversals.get(i)));
                }
            }
        };
        ReadReversals read = new ReadReversals(legs.stream().map(found::key).toList());
        return next(new Round(
                (index, partitions) -> true,
                index -> read.into(keep),
                () -> Optional.of(whole.orElseThrow().apply(found.with(legs)))));
    }

    private record ReadReversals(List<Id128> keys) implements RowLookup<Wallets, List<Reversal>> {
        @Override
        public List<Reversal> read(Wallets state, Moment now) {
            return keys.stream().map(state.reversals()::ofPart).toList();
        }
    }
}
