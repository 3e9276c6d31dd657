package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Reversal;
import io.windlass.features.wallet.ledger.TransferEvent;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
public final class TransferSearch<T> implements Plan<Wallets> {
    private final IdMatches<T> matches;
    private final Function<T, Step<Wallets, Answer>> single;
    private final Optional<Function<Transaction, Step<Wallets, Answer>>> whole;
    private final WantedPayment wanted;

    /**
     * Reads the event of a single transfer, on the loop of its partition; a record of plain data.
     */
    public interface Reader<T> {
        T read(TransferEvent event, Wallets state, Moment moment);
    }

    /** {@code whole} answers for captures and groups; without it {@code reader} gets groups too. */
    public TransferSearch(
            WantedPayment wanted,
            Reader<T> reader,
            Function<T, Step<Wallets, Answer>> single,
            Optional<Function<Transaction, Step<Wallets, Answer>>> whole) {
        this.single = single;
        this.whole = whole;
        this.matches = new IdMatches<>(wanted, reader, whole.isPresent());
        this.wanted = wanted;
    }

    /** The search of a read by id. */
    public static TransferSearch<Answer> of(
            WantedPayment.PaymentRequest asked,
            Request request,
            Reader<Answer> single,
            Optional<Function<Transaction, Answer>> whole) {
        return new TransferSearch<>(
                asked.wanted(request), single, Plan::done, whole.map(shown -> shown.andThen(Plan::done)));
    }

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        return matches.byId(
                        wanted.scope(),
                        IntStream.range(0, partitions).filter(index -> wanted.mayBeIn(index, partitions)))
                .then(all -> found(all, partitions));
    }

    private Step<Wallets, Answer> found(List<IdMatches.Match<T>> all, int partitions) {
        Optional<IdClaim> claim = matches.takeClaim();
        if (claim.isPresent()) {
            return matches.byClaim(claim.get()).then(more -> found(more, partitions));
        }
        List<IdMatches.Match<T>> meant = all.stream()
                .filter(match -> wanted.mayBe(match.isCapture()))
                .filter(match -> all.size() == 1 || !isRuledOut(match))
                .toList();
        if (meant.isEmpty()) {
            return Plan.refuse(WantedPayment.NOT_FOUND);
        }
        if (meant.stream().anyMatch(IdMatches.Match::isCapture) && (meant.size() > 1 || matches.isAmbiguous())) {
            return Plan.refuse(meant.size() > 1 ? WantedPayment.SEVERAL_KINDS : WantedPayment.SEVERAL_HOLDS);
        }
        List<IdMatches.Match<T>> moved =
                meant.stream().filter(IdMatches.Match::hasMoved).toList();
        if (moved.size() > 1) {
            return Plan.refuse(WantedPayment.SEVERAL_RECEIVERS);
        }
        IdMatches.Match<T> match = moved.isEmpty() ? meant.get(0) : moved.get(0);
        return match.transaction().isEmpty()
                ? single.apply(match.single().orElseThrow())
                : readLegs(match.transaction().get(), matches.first())
                        .then(found -> readReversals(found, partitions))
                        .then(whole.orElseThrow());
    }

    private boolean isRuledOut(IdMatches.Match<T> match) {
        if (!match.isCapture()) {
            return match.isRepetition();
        }
        String receiver =
                match.transaction().orElseThrow().head().transfer().to().text();
        return !matches.isAmbiguous() && !wanted.to().orElse(receiver).equals(receiver);
    }

    /** Adds the legs that other events have; {@code first} is the number of the lowest partition. */
    static Step<Wallets, Transaction> readLegs(Transaction found, int first) {
        if (!found.hasMoved()) {
            return Plan.done(found);
        }
        IntStream indexes =
                found.confirms().stream().mapToInt(at -> Lineage.in(Lineage.generation(first), at.partition()) - first);
        return Plan.readEach(indexes, index -> new ReadLegs(found.confirms()))
                .map(parts -> Stream.concat(
                                found.legs().stream(), parts.stream().flatMap(List::stream))
                        .toList())
                .map(found::with);
    }

    private record ReadLegs(List<Moment> confirms) implements Lookup<Wallets, List<Transaction.Part>> {
        @Override
        public Finding<Wallets> ask(Wallets state, Moment now, Consumer<List<Transaction.Part>> found) {
            return read(
                    confirms.stream()
                            .filter(at ->
                                    Lineage.in(Lineage.generation(now.partition()), at.partition()) == now.partition())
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

    /** The partition that pays the reversals of a leg has their row; its relatives may have an earlier one. */
    private Step<Wallets, Transaction> readReversals(Transaction found, int partitions) {
        if (!found.hasMoved()) {
            return Plan.done(found);
        }
        List<Transaction.Part> legs = new ArrayList<>(found.legs());
        Consumer<List<Reversal>> keep = reversals -> {
            for (int i = 0; i < legs.size(); i++) {
                Transaction.Part part = legs.get(i);
                if (reversals.get(i).amount() > part.reversal().amount()) {
                    legs.set(i, new Transaction.Part(part.transfer(), part.leg(), part.money(), reversals.get(i)));
                }
            }
        };
        ReadReversals read = new ReadReversals(legs.stream().map(found::key).toList());
        return Plan.readAll(partitions, read).map(parts -> {
            parts.forEach(keep);
            return found.with(legs);
        });
    }

    private record ReadReversals(List<Id128> keys) implements RowLookup<Wallets, List<Reversal>> {
        @Override
        public List<Reversal> read(Wallets state, Moment now) {
            return RowNotFetchedException.readEach(keys, state.reversals()::ofPart);
        }
    }
}
