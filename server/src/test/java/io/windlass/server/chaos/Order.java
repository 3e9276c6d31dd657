package io.windlass.server.chaos;

import io.vertx.core.json.JsonObject;
import io.windlass.server.it.harness.Bodies;
import java.math.BigDecimal;

/** One transfer that a client requests; amounts are in cents. */
public record Order(String from, String to, long cents, String id) {

    /** The JSON body. */
    public String body() {
        return Bodies.transfer(from, to, BigDecimal.valueOf(cents, 2).toPlainString(), id);
    }

    /** The transfer as a leg of a group, which has no id. */
    public String leg() {
        JsonObject members = new JsonObject(body());
        members.remove("transaction_id");
        return members.encode();
    }
}
