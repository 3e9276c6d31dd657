package io.windlass.server.config;

import io.windlass.features.payment.provider.PaymentSettings;
import io.windlass.features.payment.provider.PaymentSettings.Fault;
import io.windlass.features.payment.provider.PaymentSettings.Stripe;
import io.windlass.kernel.ports.Sealing;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.security.SecureRandom;
import java.time.LocalTime;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The settings of payments.
 *
 * @param url the node's address for buyers; empty for the one that it listens on
 * @param webhooks where the sandbox posts its webhooks; empty for this node
 * @param faults the faults that the sandbox injects
 * @param stripe the account at Stripe, if buyers pay there
 * @param nightly the UTC time of the nightly reconciliation; empty for none
 * @param hasSandbox whether the sandbox is the provider
 */
public record PaymentConfig(
        String url,
        String webhooks,
        Set<Fault> faults,
        Stripe stripe,
        Optional<LocalTime> nightly,
        boolean hasSandbox) {
    static PaymentConfig of(Settings settings) {
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        settings.list(Setting.SANDBOX_FAULTS).forEach(word -> faults.add(fault(word)));
        return new PaymentConfig(
                address(settings, Setting.HTTP_URL),
                address(settings, Setting.SANDBOX_WEBHOOKS),
                Set.copyOf(faults),
                stripe(settings),
                nightly(settings),
                settings.text(Setting.PSP).equals("sandbox"));
    }

    /** Settings of payments, for a node that listens on {@code own}. */
    public PaymentSettings settings(Supplier<String> own, Sealing sealing) {
        return new PaymentSettings(
                () -> url.isEmpty() ? own.get() : url,
                webhooks,
                faults,
                stripe,
                nightly,
                new SecureRandom()::nextLong,
                hasSandbox,
                faults.isEmpty() && webhooks.isEmpty(),
                sealing);
    }

    private static Optional<LocalTime> nightly(Settings settings) {
        String time = settings.matching(
                Setting.RECONCILIATION_TIME, "|([01][0-9]|2[0-3]):[0-5][0-9]", "a UTC time such as 02:30");
        return time.isEmpty() ? Optional.empty() : Optional.of(LocalTime.parse(time));
    }

    private static Stripe stripe(Settings settings) {
        String psp = settings.text(Setting.PSP);
        String key = settings.text(Setting.STRIPE_KEY);
        boolean isStripe = psp.equals("stripe") && !key.isEmpty();
        if (!isStripe && !psp.equals("sandbox") && !psp.equals("none")) {
            throw new SettingsException("psp is " + psp + ", it has to be sandbox, none, or stripe with stripe.key");
        }
        return new Stripe(
                address(settings, Setting.STRIPE_URL),
                isStripe ? key : "",
                isStripe ? settings.text(Setting.STRIPE_WEBHOOK_SECRET) : "",
                settings.number(Setting.STRIPE_TENANT, 0, Integer.MAX_VALUE),
                settings.number(Setting.STRIPE_POLL_SECONDS, 1, 86_400));
    }

    private static String address(Settings settings, Setting setting) {
        String text = settings.text(setting);
        if (!text.isEmpty() && !text.matches("https?://[^/?#\\s]+(/[^?#\\s]*[^?#/\\s])?")) {
            throw new SettingsException(
                    setting.key() + " is " + text + ", it has to begin with http:// or https:// and to end without /");
        }
        return text;
    }

    private static Fault fault(String word) {
        for (Fault fault : Fault.values()) {
            if (fault.name().toLowerCase(Locale.ROOT).equals(word)) {
                return fault;
            }
        }
        throw new SettingsException(
                "sandbox.faults has " + word + ", it takes slow, twice, late, reordered and silent");
    }
}
