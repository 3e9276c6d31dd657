package io.windlass.features.wallet.holds;

import java.util.HashMap;
import java.util.Map;

/** Legs of groups as clients write them; {@code more} are names and values of further fields. */
public final class LegSamples {
    private LegSamples() {}

    public static Map<String, Object> transfer(String from, String to, String amount) {
        return Map.of("from_account", from, "to_account", to, "amount", amount, "currency", "USD");
    }

    public static Map<String, Object> hold(String id, String from, String amount, Object... more) {
        Map<String, Object> leg = leg("hold", id, from, more);
        leg.put("amount", amount);
        leg.put("currency", "USD");
        return leg;
    }

    public static Map<String, Object> capture(String id, String from, Object... more) {
        return leg("capture", id, from, more);
    }

    public static Map<String, Object> release(String id, String from) {
        return leg("void", id, from);
    }

    private static Map<String, Object> leg(String op, String id, String from, Object... more) {
        Map<String, Object> leg = new HashMap<>(Map.of("op", op, "hold_id", id, "from_account", from));
        for (int i = 0; i < more.length; i += 2) {
            leg.put((String) more[i], more[i + 1]);
        }
        return leg;
    }
}
