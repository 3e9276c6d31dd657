package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.record.RecordTable;
import java.util.Optional;

/**
 * A text before the first colon whose accounts spread by their whole ids.
 *
 * @param name the hash of tenant and text
 * @param change its number among the changes of the catalog; 0 while it is only reserved
 * @param first the number of the group's lowest partition at the time of the request
 * @param partitions the number of partitions at that time
 */
public record SpreadPrefix(Id128 name, long change, int first, int partitions) {
    public static final RecordTable<Id128, SpreadPrefix> ROWS =
            RecordTable.of("spread-prefixes", Id128.class, SpreadPrefix.class);

    /** The text of an id up to and with its first colon; empty without one. */
    public static String textOf(String accountId) {
        return accountId.substring(0, accountId.indexOf(':') + 1);
    }

    public static Optional<Id128> nameOf(int tenant, String accountId) {
        String text = textOf(accountId);
        return text.isEmpty() ? Optional.empty() : Optional.of(Wallets.name(tenant, text));
    }

    /** The text that routes an account of a spread prefix. */
    public static String routed(String accountId) {
        return accountId.replace(':', ';');
    }
}
