package io.windlass.features.wallet.history;

import io.windlass.features.wallet.history.BalancesQuery.BalancesAtCut;
import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the balances of accounts at the end of a value date. Holds and limits have no such date, and do not count.
 *
 * @param cut the moment after which no booking counts
 */
public record ValueBalance(int tenant, List<String> accountIds, LocalDate day, PastCut cut)
        implements Lookup<Wallets, ValueBalance.Part> {
    record Part(Moment cut, List<ValuedStripe> stripes) {}

    /** A stripe with its present version, and its balance by value date. */
    record ValuedStripe(StripeSum stripe, BigInteger posted) {
        ValuedStripe plus(ValuedStripe other) {
            return new ValuedStripe(stripe.plus(other.stripe), posted.add(other.posted));
        }

        Described.Balance shown() {
            Currency currency = stripe.currency();
            String balance = currency.format(posted);
            String zero = currency.format(0);
            return new Described.Balance(
                    stripe.accountId(),
                    currency.code(),
                    new Described.Funds(balance, zero, zero, balance, stripe.version()),
                    new Described.At(stripe.moment()));
        }
    }

    /** Reads one account, as booked up to a time. */
    public static Plan<Wallets> ofOne(int tenant, String accountId, LocalDate day, Optional<PastMoment> time) {
        PastCut cut = time.map(then -> new PastCut(Optional.empty(), then.point(), then.askedAtNanos()))
                .orElse(PastCut.NEWEST);
        return new ValueBalance(tenant, List.of(accountId), day, cut)
                .plan(all -> all.balances().isEmpty()
                        ? Answer.rejected(WalletRejection.ACCOUNT_NOT_FOUND)
                        : Answer.done(all.balances().get(0)));
    }

    Plan<Wallets> plan(Function<BalancesAtCut, Answer> answer) {
        return partitions -> Plan.readAll(partitions, this).map(parts -> answer.apply(join(parts)));
    }

    private BalancesAtCut join(List<Part> parts) {
        EventCut reached = EventCut.BEGINNING;
        Map<String, ValuedStripe> all = new HashMap<>();
        for (Part part : parts) {
            reached = reached.with(part.cut.partition(), part.cut.sequence());
            part.stripes.forEach(one -> all.merge(one.stripe.accountId(), one, ValuedStripe::plus));
        }
        return new BalancesAtCut(
                reached.positions(),
                accountIds.stream()
                        .filter(all::containsKey)
                        .map(id -> all.get(id).shown())
                        .toList(),
                accountIds.stream().filter(id -> !all.containsKey(id)).toList(),
                List.of(),
                Optional.empty());
    }

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Part> found) {
        List<WalletAccount> here = accountIds.stream()
                .distinct()
                .flatMap(id -> state.find(tenant, id).stream())
                .toList();
        Optional<Answer> refusal = cut.refusal(state, now);
        if (refusal.isPresent()) {
            return here.isEmpty() ? Lookup.done() : new Finding.Found<>(refusal.get());
        }
        return new Finding.Traced<>(log -> {
            Moment then = log.moment(cut.sequence(log));
            return ValueTrail.balances(
                    log,
                    here,
                    day,
                    then.sequence(),
                    values -> again -> rows -> {
                        List<ValuedStripe> stripes = here.stream()
                                .map(one -> new ValuedStripe(
                                        StripeSum.of(one, now, rows),
                                        values.get(one).posted()))
                                .toList();
                        return Lookup.done(found, new Part(then, stripes));
                    });
        });
    }
}
