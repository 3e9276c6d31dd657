package io.windlass.server.chaos.year;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;

/** Converts between the amounts of the API and those of the models. */
final class Cents {
    private Cents() {}

    static long of(JsonNode document, String member) {
        return new BigDecimal(document.path(member).asText("0"))
                .movePointRight(2)
                .longValueExact();
    }

    static String text(long cents) {
        return BigDecimal.valueOf(cents, 2).toPlainString();
    }
}
