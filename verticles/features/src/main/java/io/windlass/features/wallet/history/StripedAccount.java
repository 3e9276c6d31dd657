package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.AccountDocument;
import io.windlass.features.wallet.ledger.Balances;
import io.windlass.features.wallet.ledger.Stripe;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Question;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads an account from one partition after the other. Used for one request. */
public final class StripedAccount implements Verb.Gathering<Wallets> {
    private final Id128 name;
    private final Function<StripedAccount, Answer> then;
    private final List<StripeSum> parts = new ArrayList<>();
    private final List<Stripe> stripes = new ArrayList<>();
    private Optional<AccountDocument> home = Optional.empty();
    private boolean isClosing;

    /** {@code then} makes the answer if the account exists. */
    public StripedAccount(Id128 name, Function<StripedAccount, Answer> then) {
        this.name = name;
        this.then = then;
    }

    @Override
    public Question<Wallets> question(int index) {
        return (state, now) -> {
            read(state, now);
            return new Finding.Found<>(PartitionParts.KEPT);
        };
    }

    /** Adds the stripe of a partition. */
    void read(Wallets state, Moment now) {
        Optional<WalletAccount> account = state.find(name);
        if (account.isEmpty()) {
            return;
        }
        parts.add(StripeSum.of(account.get(), account.get().standing(), now, state));
        state.stripes().find(name).ifPresent(stripes::add);
        if (!state.stripes().isAway(name, now)) {
            home = Optional.of(WalletDocuments.account(state, account.get(), now));
            isClosing = state.stripes().closing(name).isPresent();
        }
    }

    @Override
    public Optional<Answer> answer() {
        return Optional.of(
                home.isPresent()
                        ? then.apply(this)
                        : Answer.rejected(WalletRejection.ACCOUNT_NOT_FOUND));
    }

    /** The state and the version of the home stripe. */
    public Balances home() {
        return home.orElseThrow().standing();
    }

    public StripeSum sum() {
        return parts.stream().reduce(StripeSum::plus).orElseThrow();
    }

    /** Whether every stripe has applied all that the home stripe has ordered. */
    public boolean isAlike() {
        return !isClosing
                && stripes.stream()
                        .allMatch(
                                one ->
                                        one.equals(stripes.get(0))
                                                && one.partitions() == stripes.size());
    }

    /** The account as clients see it. */
    public Document document() {
        AccountDocument account = home.orElseThrow();
        if (stripes.isEmpty()) {
            return account;
        }
        StripeSum sum = sum();
        int count = stripes.get(0).partitions();
        return out -> {
            account.write(out, sum::writeBalances);
            out.number("stripes", count);
        };
    }
}
