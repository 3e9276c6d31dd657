package io.windlass.features.payment.provider;

import io.windlass.kernel.ports.Entropy;
import io.windlass.kernel.ports.Sealing;
import java.time.LocalTime;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The settings of payments. Rules never read them.
 *
 * @param origin the node's address for buyers, without a slash at the end
 * @param sandboxWebhooks the URL for the sandbox's webhooks; empty for this node
 * @param faults the faults of the sandbox
 * @param stripe the node's Stripe account
 * @param nightly the UTC time at which the previous day is reconciled; empty for never
 * @param entropy the source of tokens and secrets
 * @param hasSandbox whether the sandbox is the provider if there is no Stripe account
 * @param isPrompt whether the sandbox confirms a charge at once, without a webhook
 * @param sealing seals the secrets that requests store
 */
public record PaymentSettings(
        Supplier<String> origin,
        String sandboxWebhooks,
        Set<Fault> faults,
        Stripe stripe,
        Optional<LocalTime> nightly,
        Entropy entropy,
        boolean hasSandbox,
        boolean isPrompt,
        Sealing sealing) {

    /** The longest return URL. */
    public static final int URL_CHARS_MAX = 500;

    private static final String AFTER_SCHEME =
            "://[A-Za-z0-9._\\[\\]:-]+([/?#][A-Za-z0-9._~:/?\\[\\]!$&'()*+,;=%@#-]*)?$";

    /** The pattern of a web address. */
    public static final String URL_PATTERN = "^https?" + AFTER_SCHEME;

    /** The pattern of a return URL. It may open an app, but its scheme never ends as {@code javascript} does. */
    public static final String RETURN_PATTERN =
            URL_PATTERN + "|^[a-z][a-z0-9+.-]*([a-su-z0-9]|[a-oq-z0-9]t|[a-hj-z0-9]pt|[a-qs-z0-9]ipt)" + AFTER_SCHEME;

    /** Ends the secret of a checkout that was opened with {@link #isPrompt}. */
    public static final String PROMPT = "!";

    /** The path that the sandbox posts to. */
    public static final String WEBHOOKS = "/v1/psp/sandbox/webhooks";

    /** The faults that the sandbox can imitate. */
    public enum Fault {
        /** Messages come after three seconds. */
        SLOW,
        /** Each message comes twice. */
        TWICE,
        /** Messages come after fifteen seconds, later than the look-up. */
        LATE,
        /** The last message comes first. */
        REORDERED,
        /** No message comes. */
        SILENT
    }

    /**
     * An account at Stripe.
     *
     * @param url of its API, without a slash at the end
     * @param key the secret API key; empty for none
     * @param webhookSecret the key that signs its webhooks
     * @param owner the tenant that books the account's entries of no payment, such as bank payouts
     * @param pollSeconds the longest pause between two readings of the balance transactions
     */
    public record Stripe(String url, String key, String webhookSecret, int owner, int pollSeconds) {
        /** No account. */
        public static final Stripe NONE = new Stripe("", "", "", 0, 300);

        public boolean isUsed() {
            return !key.isEmpty();
        }

        /** Whether the feed's tenant books the entries that no node has caused. */
        public boolean isHolder(StripeFeed.Id feed) {
            return feed.psp().isOwn() || feed.tenant() == owner;
        }

        /** Leaves out the secrets. */
        @Override
        public String toString() {
            return "Stripe[url=" + url + "]";
        }
    }

    /** Settings for tools that only read data; their tokens are not random. */
    public static PaymentSettings none() {
        return new PaymentSettings(
                () -> "http://localhost:8080",
                "",
                Set.of(),
                Stripe.NONE,
                Optional.empty(),
                () -> 7,
                true,
                false,
                Sealing.NONE);
    }

    /**
     * The credentials of a checkout page, drawn before the payment opens.
     *
     * @param token the secret part of the page's URL
     * @param secret the key that signs the sandbox's webhooks
     * @param isStripe whether the buyer pays at Stripe
     */
    public record Ticket(String token, String secret, boolean isStripe) {}

    /** Draws the credentials of a new checkout page. */
    public Ticket ticket(int tenant) {
        String token = tenant + "-" + word();
        return new Ticket(token, psp().marked(word() + (isPrompt ? PROMPT : "")), stripe.isUsed());
    }

    /** The provider of the tenants that have no account of their own. */
    public Psp psp() {
        if (stripe.isUsed()) {
            return Psp.ofKey(stripe.key(), false);
        }
        return hasSandbox ? Psp.SANDBOX : Psp.NONE;
    }

    /** The address of a buyer's page. */
    public String page(String token, boolean isStripe) {
        return origin.get() + (isStripe || psp() == Psp.NONE ? "/checkout/" : "/sandbox/checkout/") + token;
    }

    /** 128 random bits. */
    private String word() {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(entropy.next()) + hex.toHexDigits(entropy.next());
    }

    public String webhooks() {
        return sandboxWebhooks.isEmpty() ? origin.get() + WEBHOOKS : sandboxWebhooks;
    }
}
