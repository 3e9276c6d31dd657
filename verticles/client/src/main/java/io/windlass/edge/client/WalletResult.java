package io.windlass.edge.client;

import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The outcome of a transfer, a hold, a capture, a void, a group or a reversal. It is never pending.
 *
 * @param reason the code of the refusal, such as {@code insufficient-funds}; empty after a success
 * @param body the answer, as in HTTP
 */
public record WalletResult(String reason, JsonObject body) {
    /** Whether the request has taken effect. */
    public boolean succeeded() {
        return reason.isEmpty();
    }

    /** The amount that is left of the hold, if the answer tells it. */
    public Optional<BigDecimal> remaining() {
        return Optional.ofNullable(body.getString("remaining")).map(BigDecimal::new);
    }

    /** The index of the leg that a group was refused for. */
    public OptionalInt failedLeg() {
        return body.containsKey("leg") ? OptionalInt.of(body.getInteger("leg")) : OptionalInt.empty();
    }
}
