package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.money.Currency;
import io.windlass.features.wallet.standing.AccountProfile;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.DocumentWriter;
import io.windlass.kernel.record.Since;
import io.windlass.kernel.rule.Moment;
import java.math.BigInteger;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The balances of an account, added up over its stripes. The sums may leave 64 bits.
 *
 * @param stripes at least one
 * @param moment the newest of the moments at which they were read
 * @param skipped the highest of their {@link VersionGaps}
 */
public record StripeSum(
        String accountId,
        Currency currency,
        List<Balances> stripes,
        Moment moment,
        @Since(4) long skipped) implements Document {
    /** The sum of one stripe, or of an account that has none. */
    static StripeSum of(WalletAccount account, Moment moment, Wallets state) {
        return of(account, account.standing(), account.lastSequence(), moment, state);
    }

    /** The same for the balances that the event at {@code sequence} has left. */
    static StripeSum of(WalletAccount account, Balances standing, long sequence, Moment moment, Wallets state) {
        AccountProfile profile = account.profile();
        return new StripeSum(
                state.idOf(profile),
                state.currency(profile.currency()),
                List.of(standing),
                moment,
                state.versionGaps().skipped(sequence));
    }

    StripeSum plus(StripeSum other) {
        return new StripeSum(
                accountId,
                currency,
                Stream.concat(stripes.stream(), other.stripes.stream()).toList(),
                other.moment.timeNanos() > moment.timeNanos() ? other.moment : moment,
                Math.max(skipped, other.skipped));
    }

    /** The events of all stripes; the opening counts once. */
    public long version() {
        return sum(Balances::version).longValue() - stripes.size() + 1 + skipped;
    }

    public boolean isEmpty() {
        return Stream.of(sum(Balances::posted), sum(Balances::held), sum(Balances::incoming))
                .allMatch(sum -> sum.signum() == 0);
    }

    BigInteger sum(ToLongFunction<Balances> part) {
        return stripes.stream()
                .map(stripe -> BigInteger.valueOf(part.applyAsLong(stripe)))
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    Described.Funds funds() {
        return new Described.Funds(
                currency.format(sum(Balances::posted)),
                currency.format(sum(Balances::held)),
                currency.format(sum(Balances::incoming)),
                currency.format(sum(Balances::available)),
                version());
    }

    Described.Balance shown() {
        return shown(List.of());
    }

    /** The balances with some sides of movements posted early, or taken back. */
    Described.Balance shown(List<GroupScan.Correction> corrections) {
        PrefixSum.Totals sum = new PrefixSum.Totals(
                1, sum(Balances::posted), sum(Balances::held), sum(Balances::incoming), sum(Balances::available));
        for (GroupScan.Correction one : corrections) {
            sum = one.isDebit() ? sum.debited(one.amount()) : sum.credited(one.amount());
        }
        Described.Funds funds = new Described.Funds(
                currency.format(sum.posted()),
                currency.format(sum.held()),
                currency.format(sum.incoming()),
                currency.format(sum.available()),
                version());
        return new Described.Balance(accountId, currency.code(), funds, new Described.At(moment));
    }

    @Override
    public void write(DocumentWriter out) {
        shown().write(out);
    }

    /** The money that is not held, as far as one transfer can move it. */
    public long spendable() {
        return sum(stripe -> stripe.posted() - stripe.held())
                .max(BigInteger.ZERO)
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
    }
}
