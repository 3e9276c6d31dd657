package io.windlass.features.payment.provider;

import io.windlass.kernel.ports.Sealing;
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

    private static final String KEY = "stripe key";
    private static final String WEBHOOK_SECRET = "stripe webhook secret";

    public Psp psp() {
        return Psp.ofKey(key, true);
    }

    /** This account as it is stored. The start of the key, which names its mode, stays in the clear. */
    public StripeAccount sealed(Sealing sealing) {
        int mode = "sk_test_".length();
        return new StripeAccount(
                tenant,
                key.substring(0, mode) + sealing.seal(tenant, KEY, key.substring(mode)),
                sealing.seal(tenant, WEBHOOK_SECRET, webhookSecret));
    }

    public String openKey(Sealing sealing) {
        return sealing.open(tenant, KEY, key);
    }

    public String openWebhookSecret(Sealing sealing) {
        return sealing.open(tenant, WEBHOOK_SECRET, webhookSecret);
    }

    /** Leaves out the secrets, because tools print events. */
    @Override
    public String toString() {
        return "StripeAccount[tenant=" + tenant + "]";
    }
}
