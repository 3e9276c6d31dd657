package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.NamedType;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Tenant;
import java.util.List;
import java.util.Optional;

/** A request for the balances of many accounts at one moment. */
public record BalancesRequest(
        @Tenant int tenant,

        @Property(type = BalancesRequest.AccountNames.class, example = "[\"alice\",\"bank\"]", sought = true)
        List<String> accounts,

        @Property(max = EventCut.PARTITIONS_MAX, example = "1:4")
        Optional<List<String>> cut,

        @Described.AskedTime Optional<Long> atTimeNanos) {

    public Read<BalancesQuery> read(Request request) {
        return EventCut.read(PastCut.CUT, cut.orElse(List.of()))
                .then(named -> PastCut.of(request, named, atTimeNanos))
                .then(past -> Read.good(new BalancesQuery(tenant, accounts, past)));
    }

    static final class AccountNames extends NamedType<List<String>> {
        AccountNames() {
            super(FieldTypes.list(WalletFields.ACCOUNT_ID.type(), BalancesQuery.ACCOUNTS_MAX));
        }
    }
}
