package io.windlass.features.wallet.api;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.accounts.PrefixCommand;
import io.windlass.features.wallet.index.PaymentIndex;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.ClaimIds;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Prefixes;
import io.windlass.features.wallet.ledger.SpreadPrefix;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.answer.Rejected;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Plan.Step;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.SharedTable;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.query.Finding;
import io.windlass.kernel.query.Lookup;
import io.windlass.kernel.rule.Command;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.table.AgeingLists;
import io.windlass.kernel.table.RowNotFetchedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Opens an account whose id has a colon and no affinity. */
final class SpreadOpening {
    private SpreadOpening() {}

    static Read<Verb.Intent<Wallets>> of(Catalog catalog, OpenAccount opening) {
        int tenant = opening.tenant();
        String text = SpreadPrefix.textOf(opening.accountId());

        Verb.Intent<Wallets> open = new Verb.Intent<>(
                Route.of(tenant, SpreadPrefix.routed(opening.accountId())), new PrefixCommand.OpenSpread(opening));
        Route home = Route.of(tenant, text);
        Command<Wallets> reserve = new PrefixCommand.ReservePrefix(tenant, text);
        return Read.good(new Verb.Intent<>(
                open.route(), open.command(), Optional.empty(), Optional.of(first -> partitions -> {
                    SpreadPrefix prefix = new SpreadPrefix(Wallets.name(tenant, text), 0, first, partitions);
                    Step<Wallets, Answer> shared = catalog.spreads(tenant, text)
                            ? Plan.done(Plan.OK)
                            : Plan.submit(home, reserve)
                                    .then(() ->
                                            Plan.submit(Route.shared(tenant), new PrefixCommand.SharePrefix(prefix)));
                    return shared.then(() -> Plan.read(home, new EarlyRefusals(tenant, opening.accountId())))
                            .then(claims -> Plan.each(claims, claim -> keep(open.route(), claim)))
                            .then(() -> Plan.submit(open));
                })));
    }

    /** A claim fails if a retry has been refused in the account's partition too, which serves as well. */
    private static Step<Wallets, Answer> keep(Route route, IdClaim claim) {
        return Plan.submit(route, new ClaimIds(List.of(claim)))
                .recover(why -> Plan.done(why instanceof Rejected ? Plan.OK : why));
    }

    /** Finds the ids of an account that the partition of its prefix has refused before the prefix spread. */
    private record EarlyRefusals(int tenant, String accountId) implements Lookup<Wallets, List<IdClaim>> {
        private static final int IDS_MAX = 1_000;

        @Override
        public Finding<Wallets> ask(Wallets state, Moment now, Consumer<List<IdClaim>> found) {
            if (state.prefixes.partitionOf(tenant, accountId).isEmpty()) {
                return new Finding.Found<>(SharedTable.STALE);
            }
            Id128 list = PaymentIndex.ofMissingPayer(Wallets.name(tenant, accountId));
            long size = state.lists().size(list);
            if (size > IDS_MAX) {
                return new Finding.Found<>(Prefixes.refusal("over " + IDS_MAX
                        + " payments of this account were refused before its prefix spread,"
                        + " and their retries could pay: choose another id"));
            }
            List<Long> indexes = LongStream.range(0, size).boxed().toList();
            return Lookup.done(found, RowNotFetchedException.readEach(indexes, index -> {
                AgeingLists.Entry entry = state.lists().find(list, index).orElseThrow();
                Id128 payer = entry.bytes().u128();
                int decider = state.heritage().ancestry(now).partitionAt(entry.sequence());
                return new IdClaim(payer, entry.bytes().u128(), payer, decider);
            }));
        }
    }
}
