package io.windlass.features.wallet.history;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.holds.Holds;
import io.windlass.features.wallet.ledger.AccountDocument;
import io.windlass.features.wallet.ledger.WalletAccount;
import io.windlass.features.wallet.ledger.WalletDocuments;
import io.windlass.features.wallet.ledger.WalletRejection;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.features.wallet.standing.Balances;
import io.windlass.features.wallet.standing.Stripe;
import io.windlass.features.wallet.tcc.TccGroups;
import io.windlass.kernel.answer.Document;
import io.windlass.kernel.answer.Unavailable;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.query.RowLookup;
import io.windlass.kernel.rule.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** An account with its stripes in all partitions. */
public final class StripedAccount {
    private final List<StripeSum> parts = new ArrayList<>();
    private final List<Stripe> stripes = new ArrayList<>();
    private Optional<AccountDocument> home = Optional.empty();
    private boolean isClosing;

    /** Reads an account, or refuses if it is missing. */
    public static Step<Wallets, StripedAccount> read(Id128 name, int partitions) {
        return readAll(List.of(name), partitions)
                .then(all -> all.get(0).home.isPresent()
                        ? Plan.done(all.get(0))
                        : Plan.refuse(WalletRejection.ACCOUNT_NOT_FOUND));
    }

    static Step<Wallets, List<StripedAccount>> readAll(List<Id128> names, int partitions) {
        return Plan.readAll(partitions, new FindStripes(names))
                .map(found -> IntStream.range(0, names.size())
                        .mapToObj(index -> new StripedAccount(found, index))
                        .toList());
    }

    private StripedAccount(List<List<Optional<Part>>> found, int index) {
        found.forEach(ofPartition -> ofPartition.get(index).ifPresent(this::add));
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
                    StripeSum.of(account, now, state),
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
        long count = stripes.get(0).partitions();
        return account.shown(sum().funds(), Optional.of(count));
    }

    /** Reads a locked account again, or refuses while a group that began before the locks may still change it. */
    public Step<Wallets, StripedAccount> readAtRest(int partitions) {
        Id128 name = home.orElseThrow().profile().name();
        return Plan.readAll(
                        partitions,
                        new FindOpenGroups(name, sum().sum(Balances::incoming).signum() > 0))
                .then(open -> open.contains(true) ? Plan.refuse(Unavailable.IN_FLIGHT) : read(name, partitions));
    }

    /** {@code hasIncoming} tells whether a hold may have the account as its receiver. */
    private record FindOpenGroups(Id128 name, boolean hasIncoming) implements RowLookup<Wallets, Boolean> {
        @Override
        public Boolean read(Wallets state, Moment now) {
            return TccGroups.of(state).involves(name)
                    || Holds.of(state)
                            .openGroups()
                            .anyMatch(group -> group.names(name) || (hasIncoming && group.endsHolds()));
        }
    }
}
