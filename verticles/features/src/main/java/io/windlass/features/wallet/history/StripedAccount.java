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
import io.windlass.kernel.query.BoundLookup;
import io.windlass.kernel.query.RowLookup;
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
    public BoundLookup<Wallets> question(int index) {
        return readAll(List.of(this));
    }

    /** The question that adds the stripes of one partition to {@code accounts}. */
    static BoundLookup<Wallets> readAll(List<StripedAccount> accounts) {
        return new FindStripes(accounts.stream().map(account -> account.name).toList()).into(found -> {
            for (int i = 0; i < found.size(); i++) {
                found.get(i).ifPresent(accounts.get(i)::add);
            }
        });
    }

    /** An account in one partition; {@code home} is empty if it is a stripe away from home. */
    private record Part(StripeSum sum, Optional<Stripe> stripe, Optional<AccountDocument> home, boolean isClosing) {}

    private record FindStripes(List<Id128> names) implements RowLookup<Wallets, List<Optional<Part>>> {
        @Override
        public List<Optional<Part>> read(Wallets state, Moment now) {
            return names.stream()
                    .map(name -> state.find(name).map(account -> part(account, state, now)))
                    .toList();
        }

        private static Part part(WalletAccount account, Wallets state, Moment now) {
            Id128 name = account.profile().name();
            return new Part(
                    StripeSum.of(account, account.standing(), now, state),
                    state.stripes().find(name),
                    state.stripes().isAway(name, now)
                            ? Optional.empty()
                            : Optional.of(WalletDocuments.account(state, account, now)),
                    state.stripes().closing(name).isPresent());
        }
    }

    private void add(Part part) {
        parts.add(part.sum);
        part.stripe.ifPresent(stripes::add);
        if (part.home.isPresent()) {
            home = part.home;
            isClosing = part.isClosing;
        }
    }

    @Override
    public Optional<Answer> answer() {
        return Optional.of(home.isPresent() ? then.apply(this) : Answer.rejected(WalletRejection.ACCOUNT_NOT_FOUND));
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
                && stripes.stream().allMatch(one -> one.equals(stripes.get(0)) && one.partitions() == stripes.size());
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
