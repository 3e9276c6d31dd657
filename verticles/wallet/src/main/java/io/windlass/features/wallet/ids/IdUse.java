package io.windlass.features.wallet.ids;

import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.Catalog;
import io.windlass.features.wallet.ledger.IdClaim;
import io.windlass.features.wallet.ledger.Transfer;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.rule.CommandId;
import java.util.List;
import java.util.Optional;

/**
 * A request's use of its id.
 *
 * @param partition the index of the partition that decides the request
 * @param payers each once; the outcome is stored under the first one
 * @param routedBy the transfer whose accounts have chosen the partition, if stripes can change it
 */
public record IdUse(CommandId id, int partition, List<Payer> payers, Optional<Transfer> routedBy) {
    /**
     * An account that the id counts for.
     *
     * @param home the index of the partition of its name
     * @param affinity see {@link Catalog#affinity}
     * @param isIdle whether it pays nothing, so that the command does not name it
     */
    public record Payer(Id128 name, int home, boolean isStriped, Optional<Id128> affinity, boolean isIdle) {
        public Payer(Id128 name, int home, boolean isStriped) {
            this(name, home, isStriped, Optional.empty(), false);
        }

        public static Payer of(Catalog catalog, int tenant, String accountId, int partitions, boolean isIdle) {
            Id128 name = Wallets.name(tenant, accountId);
            return new Payer(
                    name,
                    catalog.route(tenant, accountId).partition(partitions).orElseThrow(),
                    catalog.isStriped(name),
                    catalog.affinity(tenant, accountId),
                    isIdle);
        }
    }

    /** Whether the edge must claim the id for a payer, because the deciding partition cannot. */
    public boolean needsClaim(Payer payer) {
        return payer.isIdle || payer.home != partition;
    }

    Id128 owner() {
        return payers.get(0).name;
    }

    /**
     * The claim of the id in {@code scope}; {@code first} is the number of the lowest partition.
     */
    IdClaim claim(Id128 scope, int first) {
        return new IdClaim(scope, id.value(), owner(), first + partition);
    }
}
