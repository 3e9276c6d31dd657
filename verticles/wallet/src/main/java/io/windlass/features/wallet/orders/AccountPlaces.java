package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.Prefixes;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.endpoint.Route;
import io.windlass.kernel.rule.Moment;
import io.windlass.kernel.split.Forks;
import io.windlass.kernel.table.TableSource;

/** Finds the partitions of accounts for other features. */
public final class AccountPlaces {
    private final Prefixes prefixes;
    private final Forks forks;

    public AccountPlaces(TableSource source) {
        this.prefixes = new Prefixes(source);
        this.forks = new Forks(source);
    }

    public static Route route(Request request, String accountId) {
        return Catalog.of(request).route(request.tenant(), accountId);
    }

    /** The present partition of a party. The stored one heeds neither spread prefixes nor later splits. */
    public int of(int tenant, TransferOrder.Party stored) {
        return prefixes.partitionOf(tenant, stored.accountId())
                .orElseGet(() -> forks.follow(stored.partition(), tenant, stored.accountId()));
    }

    /** Whether an edge that is behind has sent a question about an account here. */
    public boolean isMisrouted(int tenant, String accountId, Moment here) {
        return prefixes.isMisrouted(tenant, accountId, here.partition());
    }
}
