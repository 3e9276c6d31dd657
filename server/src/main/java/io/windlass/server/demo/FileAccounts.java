package io.windlass.server.demo;

import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.payments.PaymentFile;
import io.windlass.server.imports.payments.PaymentFormat;
import io.windlass.server.imports.payments.PaymentLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The accounts a file names, each with the currency it is first used with.
 *
 * @param currencies the currency by account id, in order of appearance
 * @param externals the accounts that may go below zero
 * @param lines how many lines the file has
 */
record FileAccounts(Map<String, String> currencies, Set<String> externals, long lines) {

    /** Reads a whole file. */
    static FileAccounts of(Path file, PaymentFormat format, Set<String> externals) throws IOException {
        Map<String, String> currencies = new LinkedHashMap<>();
        long lines = 0;
        try (PaymentFile payments = new PaymentFile(file, format)) {
            for (Optional<PaymentLine> line = payments.next(); line.isPresent(); line = payments.next()) {
                lines++;
                if (line.get() instanceof PaymentLine.Transfer transfer) {
                    currencies.putIfAbsent(transfer.from(), transfer.currency());
                    currencies.putIfAbsent(transfer.to(), transfer.currency());
                }
            }
        }
        Set<String> outside = externals.isEmpty() && !currencies.isEmpty()
                ? Set.of(currencies.keySet().iterator().next())
                : externals;
        return new FileAccounts(currencies, outside, lines);
    }

    boolean isExternal(String account) {
        return externals.contains(account);
    }

    /** The body that opens an account. */
    JsonObject opening(String account) {
        JsonObject body = new JsonObject()
                .put("currency", currencies.get(account))
                .put("kind", isExternal(account) ? "external" : "customer");
        return account.contains(":") ? body.put("affinity", true) : body;
    }
}
