package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/** An answer: status, header fields and body, with the comparisons that tests make. */
public record Got(int status, HttpHeaders headers, String body) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Reads the response, except the body of an event stream, which never ends. */
    static Got of(HttpResponse<InputStream> response) {
        HttpHeaders headers = response.headers();
        boolean isEndless = headers.firstValue("Content-Type").equals(Optional.of("text/event-stream"));
        try (InputStream body = response.body()) {
            byte[] bytes = isEndless ? new byte[0] : body.readAllBytes();
            return new Got(response.statusCode(), headers, new String(bytes, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A header field, empty text if it is not there. */
    public String header(String name) {
        return headers.firstValue(name).orElse("");
    }

    public boolean isReplay() {
        return header("Idempotency-Replayed").equals("true");
    }

    /** Whether this is a problem that tells the client to send the same request again, and that is no bug. */
    boolean asksForRetry() {
        return status != 500
                && header("Content-Type").equals("application/problem+json")
                && !body.isEmpty()
                && at("/retry").equals("same-id");
    }

    /** The pause that the server asks for before a retry. */
    Duration retryAfter() {
        return Duration.ofSeconds(headers.firstValueAsLong("Retry-After").orElse(0));
    }

    /** The body as JSON. */
    public JsonNode json() {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON: " + body, e);
        }
    }

    /** A text or number of the body by its JSON pointer. */
    public String at(String pointer) {
        return json().at(pointer).asText();
    }

    /** Fails unless the status is this one. */
    public Got expect(int expected) {
        assertEquals(expected, status, body);
        return this;
    }

    /** Fails unless a member of the body has this value; numbers and flags as text. */
    public Got has(String pointer, String expected) {
        assertEquals(expected, at(pointer), pointer + " of " + body);
        return this;
    }

    /** Fails unless this is a problem document with these values in its standard members. */
    public Got problem(int expected, String code, String outcome, String retry) {
        expect(expected);
        assertEquals("application/problem+json", header("Content-Type"), body);
        assertEquals("", json().at("/title").isTextual() ? "" : "no title", body);
        assertEquals("", json().at("/detail").isTextual() ? "" : "no detail", body);
        return has("/type", "/problems/" + code)
                .has("/status", Integer.toString(expected))
                .has("/code", code)
                .has("/outcome", outcome)
                .has("/retry", retry);
    }
}
