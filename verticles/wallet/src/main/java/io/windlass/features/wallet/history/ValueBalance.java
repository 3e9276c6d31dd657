package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.AccountId;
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
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads the balance of an account at the end of a value date. Holds and limits have no such date, and do not count.
 *
 * @param then the time after which no booking counts
 */
public record ValueBalance(AccountId account, LocalDate day, Optional<PastMoment> then)
        implements Lookup<Wallets, ValueBalance.Part> {
    /** A stripe with its present version, and its balance by value date. */
    record Part(StripeSum stripe, BigInteger posted) {
        Part plus(Part other) {
            return new Part(stripe.plus(other.stripe), posted.add(other.posted));
        }

        Answer answer() {
            Currency currency = stripe.currency();
            String balance = currency.format(posted);
            String zero = currency.format(0);
            return Answer.done(new Described.Balance(
                    stripe.accountId(),
                    currency.code(),
                    new Described.Funds(balance, zero, zero, balance, stripe.version()),
                    new Described.At(stripe.moment())));
        }
    }

    public Plan<Wallets> plan() {
        return partitions -> Plan.readAll(partitions, this)
                .map(parts -> parts.stream()
                        .reduce(Part::plus)
                        .map(Part::answer)
                        .orElseGet(() -> Answer.rejected(WalletRejection.ACCOUNT_NOT_FOUND)));
    }

    @Override
    public Finding<Wallets> ask(Wallets state, Moment now, Consumer<Part> found) {
        Optional<WalletAccount> stripe = state.find(account.name());
        if (stripe.isEmpty()) {
            return Lookup.done();
        }
        Optional<Answer> refusal = then.flatMap(
                time -> time.refusal(account.text(), state.heritage().ancestry(now), now));
        if (refusal.isPresent()) {
            return new Finding.Found<>(refusal.get());
        }
        StripeSum present = StripeSum.of(stripe.get(), now, state);
        return new Finding.Traced<>(log -> {
            long end = then.map(time -> time.sequence(log)).orElse(now.sequence());
            return ValueTrail.balances(
                    log,
                    List.of(stripe.get()),
                    day,
                    end,
                    values -> again -> rows -> Lookup.done(
                            found, new Part(present, values.get(stripe.get()).posted())));
        });
    }
}
