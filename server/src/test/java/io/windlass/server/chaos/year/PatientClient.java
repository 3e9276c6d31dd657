package io.windlass.server.chaos.year;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends requests to the nodes in turn, and repeats each as its answer advises. A request that is refused for good
 * becomes a finding. Bodies are JSON templates with single quotes.
 */
final class PatientClient {
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Deployment deployment;
    private final Findings findings;
    private final AtomicInteger sent = new AtomicInteger();
    private volatile String key;

    PatientClient(Deployment deployment, String key, Findings findings) {
        this.deployment = deployment;
        this.key = key;
        this.findings = findings;
    }

    void useKey(String newKey) {
        key = newKey;
    }

    /** The requests so far, with their repetitions. */
    int sent() {
        return sent.get();
    }

    Got put(String path, String template, Object... values) {
        return send("PUT " + path, node -> node.put(path, json(template, values)));
    }

    Got post(String path, String template, Object... values) {
        return send("POST " + path, node -> node.post(path, json(template, values)));
    }

    /** Removes something. It may be gone already, as after an attempt whose answer was lost. */
    void remove(String method, String path, String body) {
        send(
                method + " " + path,
                node -> node.send(method, path, "application/json", json(body)),
                got -> got.status() == 404);
    }

    /** Reads what is on no log. */
    Got get(String path) {
        return send("GET " + path, node -> node.get(path));
    }

    /** Reads with all acknowledged writes. */
    Got read(String path) {
        return get(with(path, "consistency=strong"));
    }

    /** The items under {@code member} on all pages of a list. */
    List<JsonNode> list(String path, String member) {
        List<JsonNode> items = new ArrayList<>();
        String cursor = "";
        do {
            JsonNode page = read(with(path, "limit=500" + cursor)).json();
            page.path(member).forEach(items::add);
            JsonNode next = page.path("next_cursor");
            cursor = next.isTextual() ? "&cursor=" + encode(next.asText()) : "";
        } while (!cursor.isEmpty());
        return items;
    }

    static String encode(String parameter) {
        return URLEncoder.encode(parameter, StandardCharsets.UTF_8);
    }

    private Got send(String request, Function<Client, Got> call) {
        return send(request, call, got -> false);
    }

    private Got send(String request, Function<Client, Got> call, Predicate<Got> isExpected) {
        Predicate<Got> isFinal = isExpected.or(got -> !isOpen(got));
        Got answer = Await.atMost(
                        PATIENCE,
                        () -> attempt(call),
                        got -> got.filter(isFinal).isPresent())
                .orElseThrow(() -> new AssertionError("no node answers " + request));
        boolean isAccepted = !isOpen(answer) && statuses(answer).allMatch(status -> status < 300);
        String route = request.replaceAll("\\?.*|(?<=:)[^/]+|(?<!/v)\\d+", "");
        findings.check(
                route,
                isAccepted || isExpected.test(answer),
                request + " gets " + answer.status() + " " + answer.body());
        return answer;
    }

    private Optional<Got> attempt(Function<Client, Got> call) {
        List<Client> nodes = deployment.clients(key);
        try {
            return Optional.of(call.apply(nodes.get(sent.getAndIncrement() % nodes.size())));
        } catch (AssertionError noAnswer) {
            return Optional.empty();
        }
    }

    /** Items of batches and the API of Prometheus give no advice, so their status decides. */
    private static boolean isOpen(Got answer) {
        if (answer.header("Content-Type").equals("application/problem+json")) {
            return Set.of("same-id", "later").contains(answer.at("/retry"));
        }
        boolean waitsForBuyer = answer.body().contains("\"checkout_url\":\"");
        return !waitsForBuyer && statuses(answer).anyMatch(Set.of(202, 503, 504)::contains);
    }

    private static Stream<Integer> statuses(Got answer) {
        return answer.body().contains("\"http_status\"")
                ? answer.json().findValues("http_status").stream().map(JsonNode::asInt)
                : Stream.of(answer.status());
    }

    private static String with(String path, String parameter) {
        return path + (path.contains("?") ? "&" : "?") + parameter;
    }

    @SuppressWarnings("AnnotateFormatMethod") // Callers also pass finished bodies.
    private static String json(String template, Object... values) {
        return template.formatted(values).replace('\'', '"');
    }
}
