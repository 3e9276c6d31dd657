package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Client;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Server-sent events of the wallet, which are read only when they are compared. */
final class OpenEvents implements AutoCloseable {
    private static final String CUT = "^\\{\"cut\":\"([^\"]+)\",";

    private final Client client;
    private final String query;
    private final Stream<String> body;
    private final Iterator<String> lines;
    private String lastId;

    /** Follows the events after the newest one. */
    OpenEvents(Client client, String query) {
        this(
                client,
                query,
                client.startGet("/v1/events?from=now&consistency=strong&" + query, "Accept", "application/json")
                        .join()
                        .at("/cut"));
    }

    OpenEvents(Client client, String query, String lastId) {
        this.client = client;
        this.query = query;
        this.lastId = lastId;
        HttpRequest.Builder request = HttpRequest.newBuilder(client.base().resolve("/v1/events?" + query))
                .header("Accept", "text/event-stream")
                .header("Last-Event-ID", lastId);
        if (!client.key().isEmpty()) {
            request.header("Authorization", "Bearer " + client.key());
        }
        var response = client.http()
                .sendAsync(request.build(), HttpResponse.BodyHandlers.ofLines())
                .join();
        assertEquals(200, response.statusCode());
        body = response.body();
        lines = body.filter(line -> line.length() > 1).iterator();
    }

    /**
     * Compares all new events with the listing, and that after one of their ids with the rest. Returns their number.
     */
    int assertEqualsPages() {
        List<String> paged = listed();
        List<String> streamed = read(paged.size() / 2);
        List<String> resumed = listed();
        List<String> rest = read(paged.size() - streamed.size());
        streamed.addAll(rest);
        assertIterableEquals(comparable(paged), comparable(streamed), query);
        assertIterableEquals(comparable(resumed), comparable(rest), query);
        return paged.size();
    }

    private List<String> listed() {
        return client.get("/v1/events?consistency=strong&from=" + lastId + "&" + query)
                .expect(200)
                .body()
                .lines()
                .toList();
    }

    List<String> read(int count) {
        return assertTimeoutPreemptively(
                Duration.ofSeconds(30),
                () -> {
                    List<String> rows = new ArrayList<>();
                    while (rows.size() < count) {
                        // An id without data is a position.
                        String data = lines.next();
                        for (; data.startsWith("id: "); data = lines.next()) {
                            lastId = data.substring("id: ".length());
                        }
                        assertTrue(data.startsWith("data: {\"cut\":\"" + lastId + "\","), data);
                        rows.add(data.substring("data: ".length()));
                    }
                    return rows;
                },
                query);
    }

    /** Several partitions interleave freely, and the cuts differ with that. */
    private List<String> comparable(List<String> rows) {
        return !lastId.contains(",")
                ? rows
                : rows.stream()
                        .map(row -> row.replaceFirst(CUT, ""))
                        .sorted(Comparator.comparing(row -> row.split(":", 3)[1]))
                        .toList();
    }

    @Override
    public void close() {
        body.close();
    }
}
