package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Malformed;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.lineage.Lineage;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads the past balance of a striped account: each stripe at the same time. A position stands for
 * the time of its event, which a first round looks up.
 *
 * @param then empty for the newest events
 * @param explains whether the answer has the last event
 */
public record StripedBalanceAt(int tenant, String accountId, Optional<PastMoment> then, boolean explains)
        implements Plan<Wallets> {

    /** A stripe with its newest event at that time, and the moments of its last two events. */
    private record Part(StripeSum sum, StatementRow.Line event, Moment last, Optional<Moment> earlier) {}

    @Override
    public Step<Wallets, Answer> begin(int partitions) {
        return time(partitions)
                .then(time -> Plan.readAll(partitions, new ReadStripe(tenant, accountId, then, time)))
                .map(this::answer);
    }

    private Step<Wallets, Optional<PastMoment>> time(int partitions) {
        if (then.isEmpty() || then.get().partition() == 0) {
            return Plan.done(then);
        }
        return Plan.readAll(partitions, new SeekTime(then.get()))
                .then(nanos -> nanos.isEmpty()
                        ? Plan.refuse(new Malformed(
                                Malformed.UNKNOWN_POSITION,
                                PastMoment.AT_POSITION,
                                "the wallet has no event at at_position"))
                        : Plan.done(Optional.of(new PastMoment(0, nanos.get(0), nanos.get(0)))));
    }

    private record SeekTime(PastMoment position) implements Lookup<Wallets, Long> {
        @Override
        public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Long> found) {
            if (!state.heritage().ancestry(now).has(position.partition(), position.point())
                    || position.point() > now.sequence()) {
                return Lookup.done();
            }
            return new Finding.Traced<>(log -> {
                long nanos =
                        position.point() == 0 ? 0 : log.moment(position.point()).timeNanos();
                return rows -> Lookup.done(found, nanos);
            });
        }
    }

    /** A stripe, or the refusal of one that was not open yet, which adds nothing. */
    private record Told(Optional<Part> part, Optional<Answer> missing) {}

    private record ReadStripe(int tenant, String accountId, Optional<PastMoment> then, Optional<PastMoment> time)
            implements Lookup<Wallets, Told> {
        @Override
        public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Told> told) {
            Optional<PastMoment> own = then.filter(
                            moment -> moment.partition() != 0 && Lineage.descends(now.partition(), moment.partition()))
                    .or(() -> time);
            BalanceAt.Shown keep = (found, rows) -> {
                told.accept(
                        found.stop().isFork()
                                ? new Told(Optional.empty(), Optional.of(BalanceAt.notOpenYet(found.account())))
                                : new Told(Optional.of(part(found, rows)), Optional.empty()));
                return out -> {};
            };
            return unlessMissing(new BalanceAt(tenant, accountId, own, keep).ask(state, now), told);
        }

        private static Finding<Wallets> unlessMissing(Finding<Wallets> finding, Consumer<Told> told) {
            if (finding instanceof Finding.Traced<Wallets> traced) {
                return new Finding.Traced<>(log -> traced.trace().read(log).andThen(next -> unlessMissing(next, told)));
            }
            if (finding instanceof Finding.Found<Wallets> found
                    && found.answer() instanceof Rejected no
                    && no.rejection().equals(WalletRejection.ACCOUNT_NOT_FOUND)) {
                return Lookup.done(told, new Told(Optional.empty(), Optional.of(no)));
            }
            return finding;
        }

        private Part part(BalanceAt.Found found, Wallets state) {
            StripeSum sum =
                    StripeSum.of(found.account(), found.standing(), found.stop().sequence(), found.cut(), state);
            StatementRow row = StatementRow.of(found.stop(), found.earlier());
            return new Part(
                    sum,
                    row.whole(accountId, sum.currency(), state),
                    row.logged().moment(),
                    found.earlier()
                            .filter(stop -> !stop.isFork())
                            .map(stop -> stop.logged().moment()));
        }
    }

    private Answer answer(List<Told> stripes) {
        List<Part> parts = stripes.stream().flatMap(one -> one.part.stream()).toList();
        return parts.stream()
                .map(Part::sum)
                .reduce(StripeSum::plus)
                .map(sum -> Answer.done(explains ? explanation(sum, parts) : sum))
                .orElseGet(() -> stripes.get(stripes.size() - 1).missing.orElseThrow());
    }

    private static Document explanation(StripeSum sum, List<Part> parts) {
        Part newest = Collections.max(parts, Comparator.comparing(Part::last, StripedStatement.ORDER));
        Optional<Moment> previous = Stream.concat(parts.stream().map(Part::last), newest.earlier.stream())
                .filter(moment -> !moment.equals(newest.last))
                .max(StripedStatement.ORDER);
        String balance = sum.currency().format(sum.sum(Balances::posted));
        return BalanceAt.explanation(sum, newest.event.document(balance), previous);
    }
}
