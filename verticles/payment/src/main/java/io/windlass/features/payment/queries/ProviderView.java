package io.windlass.features.payment.queries;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.Psp;
import io.windlass.features.payment.provider.StripeAccount;
import io.windlass.features.payment.provider.StripeFeed;
import io.windlass.features.payment.state.Payments;
import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.RecordDocument;
import java.util.Optional;

/** The provider of a tenant as clients see it; never a secret. */
public record ProviderView(
        Psp.Shown psp,

        @Property("Whether the account at Stripe is the tenant's own.")
        boolean ownAccount,

        @Property(value = "The address for Stripe's webhooks.", example = "https://pay.example/v1/psp/stripe/webhooks")
        Optional<String> webhookUrl,

        @Property("Whether the node has the secret that signs them.")
        boolean hasWebhookSecret,

        @Property(value = "The reason why the balance transactions cannot be read.", example = "status 403")
        Optional<String> lastResult,

        @Property(value = "The number of open entries.", example = "0")
        long openEntries)
        implements RecordDocument {
    /** The path of Stripe's webhooks; that for a tenant's own account ends with its number. */
    public static final String WEBHOOKS = "/v1/psp/stripe/webhooks";

    public static ProviderView of(Payments state, int tenant) {
        PaymentSettings settings = state.settings();
        Optional<StripeAccount> own = state.stripe.accounts.find(tenant);
        Psp psp = state.stripe.psp(tenant, settings.psp());
        String url = settings.origin().get() + WEBHOOKS + (own.isPresent() ? "/" + tenant : "");
        return new ProviderView(
                psp.shown(),
                own.isPresent(),
                Optional.of(url).filter(any -> psp.isStripe()),
                !own.map(StripeAccount::webhookSecret)
                        .orElse(settings.stripe().webhookSecret())
                        .isEmpty(),
                state.stripe
                        .feeds
                        .find(new StripeFeed.Id(tenant, psp))
                        .map(StripeFeed::result)
                        .filter(text -> !text.isEmpty()),
                state.entries.openCount(new StripeFeed.Id(tenant, psp)));
    }
}
