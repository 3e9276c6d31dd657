package io.windlass.features.wallet.orders;

import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Rejection;
import io.windlass.kernel.table.TableSource;
import java.util.Optional;

/** The accounts of a partition, for a feature that refuses a request before it orders a transfer. */
public record Receivers(TableSource source) {
    /** The reason why an account takes no money of a currency now. */
    public Optional<Rejection> refusal(int tenant, String accountId, int currency) {
        return Arrival.refusal(source, Wallets.name(tenant, accountId), currency)
                .map(Rejection.class::cast);
    }

    /** The posted minor units of an account. */
    public long posted(int tenant, String accountId) {
        return Arrival.posted(source, Wallets.name(tenant, accountId));
    }
}
