package io.windlass.features.payment.provider;

import io.windlass.features.wallet.orders.Denomination;
import io.windlass.kernel.record.RecordTable;

/** The sum of the provider's entries in one account, such as its fees, in minor units. */
public record ProviderTotal(Id id, boolean isApart, Denomination money, long balance) {
    public static final RecordTable<Id, ProviderTotal> ROWS =
            RecordTable.of("payment-provider-totals", Id.class, ProviderTotal.class);

    /** Names a sum; {@code account} has no prefix. */
    public record Id(int tenant, Psp psp, String account) {}

    public Accounts accounts() {
        return new Accounts(id.tenant, id.psp, isApart);
    }
}
