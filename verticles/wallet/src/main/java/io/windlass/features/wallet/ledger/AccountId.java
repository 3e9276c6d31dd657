package io.windlass.features.wallet.ledger;

import io.windlass.base.wire.Id128;

/**
 * An account id with its hash. The request reader computes the hash to keep that work off the
 * partition's loop.
 *
 * @param text the client-chosen id
 * @param name the hash that keys the rows, see {@link Wallets#name}
 */
public record AccountId(String text, Id128 name) {
    public static AccountId of(int tenant, String text) {
        return new AccountId(text, Wallets.name(tenant, text));
    }
}
