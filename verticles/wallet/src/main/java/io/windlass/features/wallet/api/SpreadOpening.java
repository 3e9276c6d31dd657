package io.windlass.features.wallet.api;

import io.windlass.features.wallet.accounts.OpenAccount;
import io.windlass.features.wallet.accounts.PrefixCommand;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Prefixes;
import io.windlass.features.wallet.ledger.SpreadPrefix;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.endpoint.Verb;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.rule.Command;
import java.util.Optional;
import java.util.Set;

/** Opens an account whose id has a colon and no affinity. */
final class SpreadOpening {
    /** Hotels and payments open accounts with these prefixes, and rely on their affinity. */
    private static final Set<String> OWNED = Set.of("hotel:", "payments:");

    private SpreadOpening() {}

    static Read<Verb.Intent<Wallets>> of(Catalog catalog, OpenAccount opening) {
        int tenant = opening.tenant();
        String text = SpreadPrefix.textOf(opening.accountId());
        if (OWNED.contains(text)) {
            return new Read.Bad<>(
                    Prefixes.refusal("the server opens accounts that begin with " + text + " with affinity"));
        }
        Verb.Intent<Wallets> open = new Verb.Intent<>(
                Route.of(tenant, SpreadPrefix.routed(opening.accountId())), new PrefixCommand.OpenSpread(opening));
        if (catalog.spreads(tenant, text)) {
            return Read.good(open);
        }
        Route home = Route.of(tenant, text);
        Command<Wallets> reserve = new PrefixCommand.ReservePrefix(tenant, text);
        return Read.good(new Verb.Intent<>(
                open.route(), open.command(), Optional.empty(), Optional.of(first -> partitions -> {
                    SpreadPrefix prefix = new SpreadPrefix(Wallets.name(tenant, text), 0, first, partitions);
                    return Plan.submit(home, reserve)
                            .then(() -> Plan.submit(Route.shared(tenant), new PrefixCommand.SharePrefix(prefix)))
                            .then(() -> Plan.submit(open));
                })));
    }
}
