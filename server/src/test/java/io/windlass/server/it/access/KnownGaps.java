package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares the gaps of the OpenAPI document with their list. An entry that is no gap fails too. */
final class KnownGaps {
    /** The abilities that collections lack, by reason. */
    private static final Map<String, String> EXCEPTIONS = Map.ofEntries(
            Map.entry(
                    "Booked money is immutable; another booking corrects it",
                    "transfers change, holds change, payments change, refunds change end, payouts change"),
            Map.entry("The provider opens and ends a dispute", "disputes change end"),
            Map.entry("An order is a part of its payment", "orders *"),
            Map.entry(
                    "A credit is an immutable line of its folio",
                    "reservations/{reservation_id}/credits list read change"),
            Map.entry(
                    "It creates an item of another collection",
                    "reservations/draft *, payments/{payment_id}/refunds *," + " reconciliations/run *"),
            Map.entry("Resets make them", "leaderboards/{id}/seasons *"),
            Map.entry("A report is immutable", "reconciliations change end"),
            Map.entry("The list was released as a bare array", "reconciliations/{reconciliation_id}/mismatches *"),
            Map.entry(
                    "The node writes and expires them; the list has all that it knows",
                    "webhooks/{webhook_id}/deliveries read change end"),
            Map.entry("Amounts depend on it for ever; the released list has them all", "currencies *"),
            Map.entry("Grants are fixed, so that the audit trail can name a key", "keys change"),
            Map.entry("Its members create and change a group", "groups change"),
            Map.entry("A topic has a fixed number of them, which only grows", "topics/{topic}/partitions *"),
            Map.entry("Scores make the entries, which are the pages of the leaderboard", "leaderboards/{id}/users *"),
            Map.entry("The node's own view of what /v1/alert-rules and others edit", "alert-entries *"),
            Map.entry("The last segment is the tenant of a provider's call", "psp/stripe/webhooks *"));

    /** The writes that replace a document without {@code If-Match}, by reason. */
    private static final Map<String, List<String>> UNCONDITIONAL = Map.of(
            "It only creates: another body is refused",
                    List.of("put /v1/accounts/{account_id}", "put /v1/currencies/{code}"),
            "Secrets are never read back", List.of("put /v1/psp/stripe", "delete /v1/psp/stripe"),
            "Another partition may own the friendship; each user has a side",
                    List.of("delete /v1/users/{user_id}/friends/{friend_id}"),
            "Each node has its own before format 3", List.of("put /v1/retention"));

    private KnownGaps() {}

    static void checkCollections(JsonNode document) {
        Set<String> gaps = new TreeSet<>();
        Set<String> excused = new TreeSet<>();
        for (DescribedCollection one : DescribedCollection.of(document)) {
            one.gaps().forEach(gap -> gaps.add(one.path().substring(4) + " " + gap));
        }
        for (String exception : String.join(", ", EXCEPTIONS.values()).split(", ", -1)) {
            String[] words = exception.split(" ", -1);
            if (!words[1].equals("*") || !gaps.removeIf(gap -> gap.startsWith(words[0] + " "))) {
                Stream.of(words).skip(1).forEach(gap -> excused.add(words[0] + " " + gap));
            }
        }
        assertEquals(excused, gaps);
    }

    static void checkWrites(JsonNode document) {
        Set<String> unconditional = new TreeSet<>();
        document.get("paths").forEachEntry((path, operations) -> {
            for (String method : List.of("put", "delete")) {
                if (path.startsWith("/v1/")
                        && operations.has("put")
                        && operations.has(method)
                        && !DescribedCollection.isConditional(operations.get(method))) {
                    unconditional.add(method + " " + path);
                }
            }
        });
        assertEquals(
                new TreeSet<>(
                        UNCONDITIONAL.values().stream().flatMap(List::stream).toList()),
                unconditional);
    }
}
