package io.windlass.edge.client;

import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Duration;

/** A leg of a group. Amounts are decimals of the currency, such as 4.50. Immutable. */
public final class Leg {
    private final JsonObject fields;

    private Leg(JsonObject fields) {
        this.fields = fields;
    }

    /** Moves money. */
    public static Leg transfer(String from, String to, BigDecimal amount, String currency) {
        return new Leg(
                JsonObject.of("from_account", from, "to_account", to, "amount", text(amount), "currency", currency));
    }

    /** Moves a percentage, such as 2.9, of the amount of its group. */
    public static Leg percent(String from, String to, BigDecimal percent, String currency) {
        return new Leg(
                JsonObject.of("from_account", from, "to_account", to, "percent", text(percent), "currency", currency));
    }

    /** Moves what the other shares leave of the amount of its group. */
    public static Leg rest(String from, String to, String currency) {
        return new Leg(JsonObject.of("from_account", from, "to_account", to, "rest", true, "currency", currency));
    }

    /** Places a hold; a {@code lifetime} of zero never ends. */
    public static Leg hold(
            String holdId, String from, String to, BigDecimal amount, String currency, Duration lifetime) {
        return new Leg(transfer(from, to, amount, currency)
                .fields
                .put("op", "hold")
                .put("hold_id", holdId)
                .put("expires_in", seconds(lifetime)));
    }

    /** Pays all that is left of a hold. */
    public static Leg capture(String holdId, String from) {
        return new Leg(JsonObject.of("op", "capture", "hold_id", holdId, "from_account", from));
    }

    /** Pays an amount from a hold; {@code isFinal} releases the rest. */
    public static Leg capture(String holdId, String from, BigDecimal amount, boolean isFinal) {
        return new Leg(capture(holdId, from).fields.put("amount", text(amount)).put("final", isFinal));
    }

    /** Releases what is left of a hold. */
    public static Leg voidHold(String holdId, String from) {
        return new Leg(JsonObject.of("op", "void", "hold_id", holdId, "from_account", from));
    }

    /** Returns a copy with a description and metadata of its own. */
    public Leg with(Memo memo) {
        return new Leg(memo.addTo(json()));
    }

    /** Returns a copy that is a share of the amount of its group, or that comes on top. */
    public Leg share(boolean isShare) {
        return new Leg(json().put("share", isShare));
    }

    /** Drops the zeros that arithmetic appends, and never rounds. */
    static String text(BigDecimal amount) {
        return amount.stripTrailingZeros().toPlainString();
    }

    /** Rounds up, since 0 seconds mean for ever. */
    private static long seconds(Duration lifetime) {
        if (lifetime.isNegative()) {
            throw new IllegalArgumentException("the lifetime of a hold is negative: " + lifetime);
        }
        return lifetime.plusSeconds(1).minusNanos(1).toSeconds();
    }

    JsonObject json() {
        return fields.copy();
    }

    /** The same step as a request of its own. */
    JsonObject request(String id) {
        JsonObject request = json().put("transaction_id", id);
        request.remove("op");
        return request;
    }
}
