package io.windlass.edge.client;

import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A page of an account's statement.
 *
 * @param opening the balance at the beginning of the whole statement
 * @param rows oldest first
 * @param closing the balance at its end
 * @param nextCursor leads to the next page; empty on the last one
 */
public record StatementPage(BigDecimal opening, List<Row> rows, BigDecimal closing, Optional<String> nextCursor) {
    /**
     * A movement of the account, or its opening, which has no id and no counterparty.
     *
     * @param amount negative for money that has left
     */
    public record Row(
            Instant time,
            String transactionId,
            String counterparty,
            BigDecimal amount,
            BigDecimal balanceAfter,
            String description) {}

    static StatementPage of(JsonObject page) {
        return new StatementPage(
                new BigDecimal(page.getJsonObject("opening").getString("balance")),
                page.getJsonArray("rows").stream()
                        .map(row -> row((JsonObject) row))
                        .toList(),
                new BigDecimal(page.getJsonObject("closing").getString("balance")),
                Optional.ofNullable(page.getString("next_cursor")));
    }

    private static Row row(JsonObject row) {
        BigDecimal amount = new BigDecimal(row.getString("amount"));
        return new Row(
                Instant.parse(row.getString("time")),
                text(row, "transaction_id"),
                text(row, "counterparty"),
                row.getString("direction").equals("debit") ? amount.negate() : amount,
                new BigDecimal(row.getString("balance_after")),
                text(row, "description"));
    }

    private static String text(JsonObject row, String name) {
        return Objects.toString(row.getString(name), "");
    }
}
