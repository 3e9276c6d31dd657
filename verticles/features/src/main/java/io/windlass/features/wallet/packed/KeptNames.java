package io.windlass.features.wallet.packed;

import io.windlass.base.wire.Id128;
import io.windlass.kernel.packed.ItemTexts;
import java.util.Optional;

/**
 * A direct-mapped cache of account name hashes. A new entry evicts the one in its slot.
 *
 * <p>Safe on any thread without locks: entries are immutable with only final fields, and a missed
 * update only costs recomputing a hash.
 */
final class KeptNames {
    private static final int PLACES = 1 << 15;

    private final Kept[] places = new Kept[PLACES];

    /** An account id and its {@code Wallets.name} hash, unboxed to save two cache misses. */
    private record Kept(int tenant, byte[] text, long high, long low) {}

    /** Returns the cached hash of the account id in {@code field} of the current item. */
    Optional<Id128> find(int tenant, ItemTexts texts, int field) {
        Kept kept = places[place(texts, field)];
        return kept != null && kept.tenant == tenant && texts.is(field, kept.text)
                ? Optional.of(new Id128(kept.high, kept.low))
                : Optional.empty();
    }

    boolean hasRoom(ItemTexts texts, int field) {
        return places[place(texts, field)] == null;
    }

    void keep(int tenant, ItemTexts texts, int field, Id128 name) {
        places[place(texts, field)] = new Kept(tenant, texts.copy(field), name.high(), name.low());
    }

    private static int place(ItemTexts texts, int field) {
        return texts.hash(field) & (PLACES - 1);
    }
}
