package io.windlass.features.wallet.orders;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The prefixes of the accounts that other systems open. They never spread, since those systems rely on their affinity.
 *
 * @param owned those of them under which accounts may have an {@link AccountOwner}
 * @param companion for an account that an owner opens with its first posting, one that this owner has by then; the
 *     account itself if no client may ever open it
 */
public record ReservedPrefixes(
        List<String> all, List<String> owned, Function<String, Optional<String>> companion, OwnedAccounts.Moves moves) {
    public static final ReservedPrefixes NONE =
            new ReservedPrefixes(List.of(), List.of(), any -> Optional.empty(), (tables, tenant, accountId) -> false);

    /** Whether an account may have an owner. Most requests end here, so it allocates nothing. */
    public boolean mayOwn(CharSequence accountId) {
        for (int i = 0; i < owned.size(); i++) {
            String prefix = owned.get(i);
            int same = 0;
            while (same < prefix.length()
                    && same < accountId.length()
                    && prefix.charAt(same) == accountId.charAt(same)) {
                same++;
            }
            if (same == prefix.length()) {
                return true;
            }
        }
        return false;
    }
}
