package io.windlass.features.payment.stripe;

import io.windlass.features.wallet.orders.Denomination;
import java.math.BigDecimal;
import java.util.Map;

/**
 * Amounts as Stripe counts them: mostly in the minor units of ISO 4217, but not always, see <a
 * href="https://docs.stripe.com/currencies#zero-decimal">Supported currencies</a>.
 */
final class StripeMoney {
    private static final Map<String, Integer> SCALES = Map.of("ISK", 2, "UGX", 2, "MGA", 0);

    private StripeMoney() {}

    /** Formats an amount. A fraction of Stripe's unit is not rounded, so Stripe refuses it. */
    static String text(Denomination money, long units) {
        int scale = SCALES.getOrDefault(money.code(), money.scale());
        BigDecimal amount = BigDecimal.valueOf(units, money.scale()).movePointRight(scale);
        return amount.signum() == 0 ? "0" : amount.stripTrailingZeros().toPlainString();
    }
}
