package io.windlass.features.payment.provider;

import io.windlass.kernel.record.Property;
import io.windlass.kernel.record.StoredCode;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A payment provider in one mode, with the account there. The money of two of them never meets.
 * They are listed from play money to real money.
 */
public enum Psp implements StoredCode {
    /** No provider: nobody can pay. */
    NONE(0),
    /** The sandbox in the node. */
    SANDBOX(1),
    /** The node's account at Stripe, with a test key. */
    STRIPE_TEST(2),
    /** The tenant's own account at Stripe, with a test key. */
    OWN_TEST(3),
    /** The node's account at Stripe. */
    STRIPE_LIVE(4),
    /** The tenant's own account at Stripe. */
    OWN_LIVE(5);

    /** Minor units, see <a href="https://docs.stripe.com/currencies">Minimum charge amounts</a>. */
    private static final Map<String, Integer> MINIMUMS = Map.of(
            "GBP",
            30,
            "AUD BRL CAD CHF EUR INR JPY NZD SGD USD",
            50,
            "AED MYR PLN RON",
            200,
            "DKK",
            250,
            "NOK SEK",
            300,
            "HKD",
            400,
            "MXN THB",
            1_000,
            "CZK",
            1_500,
            "HUF",
            17_500);

    private final int code;
    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

    Psp(int code) {
        this.code = code;
    }

    /** The provider and the mode as clients see them. */
    public record Shown(
            @Property(value = "sandbox, stripe or none.", example = "sandbox")
            String provider,

            @Property(value = "test or live.", example = "test")
            String mode) {}

    /** The account that a secret key of Stripe opens. A key of unknown form counts as live. */
    static Psp ofKey(String key, boolean isOwn) {
        if (key.contains("_test_")) {
            return isOwn ? OWN_TEST : STRIPE_TEST;
        }
        return isOwn ? OWN_LIVE : STRIPE_LIVE;
    }

    /** The provider that the secret of a checkout names; empty for a secret of format 2. */
    public static Optional<Psp> ofSecret(String secret) {
        int end = secret.indexOf('_');
        for (Psp psp : values()) {
            if (end == psp.word.length() && secret.startsWith(psp.word)) {
                return Optional.of(psp);
            }
        }
        return Optional.empty();
    }

    /** The provider that begins the name of an account which is apart. */
    public static Optional<Psp> ofAccount(String account) {
        return Stream.of(values())
                .filter(psp -> account.startsWith(psp.word + ":"))
                .findFirst();
    }

    /** The secret of a checkout with this provider as its prefix, in place of another one. */
    public String marked(String secret) {
        return word + "_" + secret.substring(secret.indexOf('_') + 1);
    }

    public boolean isStripe() {
        return code > SANDBOX.code;
    }

    /** Whether the account belongs to the tenant. */
    public boolean isOwn() {
        return this == OWN_TEST || this == OWN_LIVE;
    }

    /** Whether the provider is known to refuse so small a charge. */
    public boolean isBelowMinimum(String currency, long units) {
        return isStripe()
                && MINIMUMS.entrySet().stream()
                        .anyMatch(one -> units < one.getValue() && one.getKey().contains(currency));
    }

    public boolean isLive() {
        return this == STRIPE_LIVE || this == OWN_LIVE;
    }

    public Shown shown() {
        return new Shown(isStripe() ? "stripe" : word, isLive() ? "live" : "test");
    }

    @Override
    public int code() {
        return code;
    }

    @Override
    public String word() {
        return word;
    }
}
