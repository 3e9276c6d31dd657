package io.windlass.server.imports;

import io.vertx.core.json.JsonObject;
import io.windlass.server.imports.rows.UnclearFileException;
import io.windlass.server.nodeapi.ApiForms;
import io.windlass.server.nodeapi.NodeApi;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds and opens the accounts of one import.
 *
 * <p>A later file may take a customer that an import has opened below zero. Its rows have happened, so they are forced.
 */
final class BookAccounts {
    private static final String OPENED_BY = "opened_by";

    private final NodeApi node;
    private final Set<String> externals;

    /** Each account as the node has shown it; one that is still to be opened has only its currency. */
    private final Map<String, JsonObject> accounts = new LinkedHashMap<>();

    private final Set<String> overdrawn = new HashSet<>();

    BookAccounts(NodeApi node, Set<String> externals) {
        this.node = node;
        this.externals = externals;
    }

    /** An account has one currency, so other currencies use a sub-account. */
    String id(String name, String currency) throws IOException {
        if (!accounts.containsKey(name)) {
            accounts.put(
                    name,
                    node.get(ApiForms.accountPath(name) + "?consistency=strong")
                            .orElse(JsonObject.of("currency", currency)));
        }
        return accounts.get(name).getString("currency").equals(currency) ? name : id(name + ":" + currency, currency);
    }

    boolean isCustomer(String id) {
        return "customer".equals(accounts.get(id).getString("kind"));
    }

    /** Makes the accounts ready for the rows that are not {@code present}. Only a ledger has new customers. */
    void prepare(List<ImportedTransfer> sorted, Set<ImportedTransfer> present, boolean isLedger, PrintStream err)
            throws IOException {
        if (!isLedger && !externals.isEmpty()) {
            throw new UnclearFileException("--external is for a table with the columns from and to");
        }
        Map<String, BigDecimal> sums = new HashMap<>();
        Map<String, BigDecimal> lows = new HashMap<>();
        for (ImportedTransfer row : sorted) {
            String from = id(row.from(), row.currency());
            if (!present.contains(row)) {
                BigDecimal left = sums.merge(from, row.amount().negate(), BigDecimal::add);
                sums.merge(id(row.to(), row.currency()), row.amount(), BigDecimal::add);
                if (left.signum() < 0) {
                    lows.merge(from, left, BigDecimal::min);
                    if (isNew(from) && !externals.isEmpty() && !isNamed(from)) {
                        throw new UnclearFileException(
                                row.line(), "the row takes " + from + " below zero; name it in --external");
                    }
                }
            }
        }
        Map<String, List<String>> opened = Map.of("external", new ArrayList<>(), "customer", new ArrayList<>());
        for (String id : List.copyOf(accounts.keySet())) {
            if (isNew(id) && sums.containsKey(id)) {
                String kind = !isLedger || isNamed(id) || lows.containsKey(id) ? "external" : "customer";
                JsonObject opening = accounts.get(id).put("kind", kind);
                if (isCustomer(id)) {
                    opening.put("metadata", JsonObject.of(OPENED_BY, "import"));
                } else if (isLedger && externals.isEmpty()) {
                    // It may be a customer after all, and a striped account cannot become one.
                    opening.put("striped", false);
                }
                accounts.put(id, open(id, opening));
                opened.get(kind).add(id);
            } else if (externals.isEmpty() && lows.containsKey(id) && isCustomer(id)) {
                noteOverdraft(id, lows.get(id), err);
            }
        }
        for (String kind : List.of("external", "customer")) {
            if (isLedger && !opened.get(kind).isEmpty()) {
                err.println("opened as " + kind + ": " + String.join(", ", opened.get(kind)));
            }
        }
    }

    private boolean isNew(String id) {
        return !accounts.get(id).containsKey("kind");
    }

    private boolean isNamed(String id) {
        String name = id.replace(":" + accounts.get(id).getString("currency"), "");
        return externals.contains("all") || externals.contains(id) || externals.contains(name);
    }

    /** A prefix that spreads refuses affinity. */
    private JsonObject open(String id, JsonObject opening) throws IOException {
        String path = ApiForms.accountPath(id);
        if (id.contains(":")) {
            opening.put("affinity", true);
            JsonObject answer =
                    node.exchange("PUT", path, NodeApi.JSON, opening.toBuffer()).json();
            if (answer.containsKey("kind")) {
                return answer;
            }
            opening.put("affinity", !"invalid-field".equals(answer.getString("code")));
        }
        return node.send("PUT", path, opening);
    }

    private void noteOverdraft(String id, BigDecimal low, PrintStream err) {
        JsonObject account = accounts.get(id);
        BigDecimal lack =
                low.add(new BigDecimal(account.getString("available"))).negate();
        boolean isImported = "import".equals(account.getJsonObject("metadata").getString(OPENED_BY));
        if (lack.signum() > 0 && isImported && "OPEN".equals(account.getString("state"))) {
            err.println("the file overdraws the customer " + id + " by up to " + lack.toPlainString());
            overdrawn.add(id);
        }
    }

    /** Whether the payments of an account have to be forced. */
    boolean isOverdrawn(String id) {
        return overdrawn.contains(id);
    }
}
