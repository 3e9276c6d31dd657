package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.Tenant;
import java.util.Optional;

/** A request for the sums of the accounts with a prefix. */
public record SumRequest(
        @Tenant int tenant, @Described.Prefix Optional<String> prefix, PastCut.CutParameters at) {
    public Read<Plan<Wallets>> read(Request request) {
        return at.read(request)
                .then(past -> Read.good(new PrefixSum(tenant, prefix.orElse(""), past).plan(request.writes(5))));
    }
}
