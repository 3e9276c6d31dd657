package io.windlass.features.payment.provider;

import io.windlass.kernel.record.RecordTable;

/**
 * A tenant's own account at Stripe.
 *
 * @param key the secret API key
 * @param webhookSecret the key that signs its webhooks; empty for none
 */
public record StripeAccount(int tenant, String key, String webhookSecret) {
    public static final RecordTable<Integer, StripeAccount> ROWS =
            RecordTable.of("stripe-accounts", Integer.class, StripeAccount.class);

    public Psp psp() {
        return Psp.ofKey(key, true);
    }

    /** Leaves out the secrets, because tools print events. */
    @Override
    public String toString() {
        return "StripeAccount[tenant=" + tenant + "]";
    }
}
