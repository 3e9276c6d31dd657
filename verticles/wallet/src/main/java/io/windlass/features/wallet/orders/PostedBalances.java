package io.windlass.features.wallet.orders;

import io.windlass.base.wire.Hashes;
import io.windlass.base.wire.Id128;
import io.windlass.features.wallet.ledger.AccountRow;
import io.windlass.kernel.table.Cut;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Reads balances from a frozen partition for another feature that audits its own accounts. */
public final class PostedBalances {
    private PostedBalances() {}

    /** The posted minor units by account id; accounts that the partition lacks are left out. */
    @SuppressWarnings("MixedMutabilityReturnType")
    public static Map<String, Long> of(Cut cut, int tenant, Set<String> accountIds) {
        if (!cut.has(AccountRow.ROWS)) {
            return Map.of();
        }
        Map<Id128, String> wanted = new HashMap<>();
        accountIds.forEach(id -> wanted.put(Hashes.ofTenantText(tenant, id), id));
        Map<String, Long> posted = new HashMap<>();
        cut.forEach(AccountRow.ROWS, row -> {
            if (wanted.containsKey(row.name())) {
                posted.put(wanted.get(row.name()), row.standing().posted());
            }
        });
        return posted;
    }
}
