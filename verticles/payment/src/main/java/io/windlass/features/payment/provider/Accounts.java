package io.windlass.features.payment.provider;

import java.util.Optional;

/**
 * The set of ledger accounts that holds some money.
 *
 * @param psp the provider of the money
 * @param isApart whether the names begin with the provider, as {@code payments:sandbox:fees:USD}
 *     does
 */
public record Accounts(int tenant, Psp psp, boolean isApart) {
    /** The name of an account in this set, without {@code Ledger.PREFIX}. */
    public String name(String account) {
        return isApart ? psp.word() + ":" + account : account;
    }

    /** The seller or the currency of an account of this kind, in any set. */
    public static Optional<String> subject(String kind, String account) {
        String plain = Psp.ofAccount(account)
                .map(psp -> account.substring(psp.word().length() + 1))
                .orElse(account);
        return plain.startsWith(kind) ? Optional.of(plain.substring(kind.length())) : Optional.empty();
    }
}
