package io.windlass.features.payment.provider;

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
}
