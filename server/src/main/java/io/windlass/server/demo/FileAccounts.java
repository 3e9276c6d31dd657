package io.windlass.server.demo;

import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.ImportedTransfer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The accounts a file names, each with the currency it is first used with.
 *
 * @param currencies the currency by account id, in order of appearance
 * @param externals the accounts that may go below zero
 * @param lines how many lines the file has
 */
record FileAccounts(Map<String, String> currencies, Set<String> externals, long lines) {

    static FileAccounts of(Iterable<ImportedTransfer> transfers, Set<String> externals) {
        Map<String, String> currencies = new LinkedHashMap<>();
        long lines = 0;
        for (ImportedTransfer transfer : transfers) {
            lines++;
            currencies.putIfAbsent(transfer.from(), transfer.currency());
            currencies.putIfAbsent(transfer.to(), transfer.currency());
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
