package io.windlass.features.wallet.history;

import io.windlass.features.wallet.ledger.Described;
import io.windlass.features.wallet.ledger.WalletFields;
import io.windlass.features.wallet.ledger.Wallets;
import io.windlass.kernel.answer.Answer;
import io.windlass.kernel.endpoint.Plan;
import io.windlass.kernel.endpoint.Request;
import io.windlass.kernel.field.FieldTypes;
import io.windlass.kernel.field.Read;
import io.windlass.kernel.record.NamedType;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.Tenant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** A request for the balances of many accounts at one moment. */
public record BalancesRequest(
        @Tenant int tenant,

        @Property(type = BalancesRequest.AccountNames.class, example = "[\"alice\",\"bank\"]", sought = true)
        List<String> accounts,

        @Property(max = EventCut.PARTITIONS_MAX, example = "1:4")
        Optional<List<String>> cut,

        @Described.AskedTime Optional<Long> atTimeNanos,
        @Described.AskedDay Optional<LocalDate> valueDate) {

    public Read<Plan<Wallets>> read(Request request) {
        return EventCut.read(PastCut.CUT, cut.orElse(List.of()))
                .then(named -> PastCut.of(request, named, atTimeNanos))
                .then(past -> valueDate.isEmpty()
                        ? Read.good(new BalancesQuery(tenant, accounts, past))
                        : Read.good(new ValueBalance(tenant, accounts, valueDate.get(), past.orElse(PastCut.NEWEST))
                                .plan(Answer::done)));
    }

    static final class AccountNames extends NamedType<List<String>> {
        AccountNames() {
            super(FieldTypes.list(WalletFields.ACCOUNT_ID.type(), BalancesQuery.ACCOUNTS_MAX));
        }
    }
}
