package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.PastBalances.PastBooks;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The trial balance at a moment of the past, from the {@link PastBooks} and the {@link PastTransit} of each partition.
 *
 * <p>With a value date, the movements of later dates leave the accounts, and those between partitions leave the
 * clearing accounts too.
 */
public record PastTrialBalance(int tenant, PastCut past, Optional<LocalDate> valueDate) implements Plan<Wallets> {
    /** The accounts that one step adds. */
    private static final int ACCOUNTS_MAX = 8_192;

    /** The parameters of a trial balance. */
    public record BooksRequest(
            PastCut.CutParameters at, @Described.AskedDay Optional<LocalDate> valueDate) {}

    /** Empty if the request names no cut, no time and no value date. */
    public static Optional<Plan<Wallets>> of(BooksRequest asked, Request request) {
        Read<Optional<PastCut>> read = asked.at
                .read(request)
                .then(past -> asked.valueDate.isEmpty()
                        ? Read.good(past)
                        : Read.good(Optional.of(past.orElse(PastCut.NEWEST))));
        return read instanceof Read.Good<Optional<PastCut>> good
                ? good.value().map(past -> new PastTrialBalance(request.tenant(), past, asked.valueDate))
                : Optional.of(partitions -> Plan.refuse(((Read.Bad<?>) read).why()));
    }

    @Override
    public Plan.Step<Wallets, Answer> begin(int partitions) {
        return Plan.readAll(partitions, new Step(tenant, past, Optional.empty(), valueDate))
                .then(this::next);
    }

    private Plan.Step<Wallets, Answer> next(List<Walk> walks) {
        List<Integer> partitions =
                walks.stream().map(walk -> walk.accounts.partition()).toList();
        if (past().cut()
                .filter(cut -> !cut.sequences().keySet().stream()
                        .allMatch(named -> partitions.stream()
                                .anyMatch(one -> Lineage.descends(one, named) || Lineage.descends(named, one))))
                .isPresent()) {
            return Plan.refuse(new Malformed(
                    Malformed.UNKNOWN_POSITION, PastCut.CUT, "cut may name only the partitions " + partitions));
        }
        if (!walks.stream().allMatch(Walk::isDone)) {
            return Plan.readEach(
                            IntStream.range(0, walks.size()),
                            index -> new Step(tenant, past, Optional.of(walks.get(index)), valueDate))
                    .then(this::next);
        }
        Map<Integer, TrialBalance.Part> parts = new LinkedHashMap<>();
        walks.forEach(walk -> parts.merge(walk.accounts.partition(), walk.sums(), TrialBalance.Part::plus));
        return Plan.done(new TrialBalance(tenant).join(List.copyOf(parts.values())));
    }

    /**
     * The sums of one partition. Only a node of 0.5.0 answers in several rounds, with its progress.
     *
     * @param accounts the sums of the accounts before {@code nextAccount}; its sequence is 0 at
     *     first
     */
    private record Walk(
            TrialBalance.Part accounts,
            PastTransit.Progress transit,
            long nextAccount,
            long lastAccount,
            boolean isDone) {
        TrialBalance.Part sums() {
            transit.sums().forEach(accounts::addTransit);
            return accounts;
        }
    }

    private record Step(
            int tenant,
            PastCut past,
            Optional<Walk> before,
            @Since(5) Optional<LocalDate> valueDate) implements Lookup<Wallets, Walk> {
        @Override
        public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Walk> found) {
            Optional<Answer> refusal = past.refusal(state, now);
            if (refusal.isPresent()) {
                return new Finding.Found<>(refusal.get());
            }
            PastTransit transit = new PastTransit(tenant, state, now);
            return new Finding.Traced<>(log -> {
                long sequence = before.map(walk -> walk.accounts.sequence()).orElseGet(() -> past.sequence(log));
                PastBooks books = new PastBooks(log, sequence, valueDate, /* isWhole= */ false);
                int writer = log.ancestry().partitionAt(sequence);
                Function<Wallets, Finding<Wallets>> done = rows -> Lookup.done(
                        found,
                        new Walk(
                                sums(books, new TrialBalance.Part(writer, sequence), rows),
                                transit.progress(),
                                0,
                                0,
                                true));
                return add(books, 1, rewind(transit, sequence, done));
            });
        }

        /** Adds the accounts from the number {@code first} on. */
        private Function<Wallets, Finding<Wallets>> add(PastBooks books, long first, Finding.Trace<Wallets> then) {
            return state -> {
                LongStream.rangeClosed(first, state.accountCount())
                        .limit(ACCOUNTS_MAX)
                        .mapToObj(state::numbered)
                        .flatMap(Optional::stream)
                        .filter(account -> account.profile().tenant() == tenant)
                        .forEach(account -> books.add(account, state));
                boolean hasMore = first + ACCOUNTS_MAX <= state.accountCount();
                return new Finding.Traced<>(
                        log -> hasMore ? add(books, first + ACCOUNTS_MAX, then) : books.read(then),
                        /* givesWay= */ hasMore);
            };
        }

        private static Finding.Trace<Wallets> rewind(
                PastTransit transit, long sequence, Function<Wallets, Finding<Wallets>> done) {
            return log -> {
                Consumer<Wallets> undo = transit.read(log, sequence);
                return state -> {
                    undo.accept(state);
                    return transit.isDone() ? done.apply(state) : new Finding.Traced<>(rewind(transit, sequence, done));
                };
            };
        }

        private static TrialBalance.Part sums(PastBooks books, TrialBalance.Part sums, Wallets state) {
            books.atCut
                    .totals()
                    .forEach((group, sum) -> sums.addAccounts(
                            state.currency(group.of().currency()),
                            group.of().isCustomer(),
                            sum.posted(),
                            sum.accounts()));
            books.corrections.forEach(
                    (of, sum) -> sums.addCorrection(state.currency(of.currency()), of.isCustomer(), sum));
            return sums;
        }
    }
}
