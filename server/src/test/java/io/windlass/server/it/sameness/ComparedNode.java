package io.windlass.server.it.sameness;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.base.wire.Hmac;
import io.windlass.server.LocalNode;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.payment.StripeStandIn;
import io.windlass.server.it.sameness.DrawnProgram.Line;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node with the client that runs a program on it, and a shop that receives its webhooks. */
final class ComparedNode implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern VARIABLE = Pattern.compile("\\$([a-z_]+)([0-9]*)");
    private static final String NOTICES = "/v1/psp/sandbox/webhooks";
    private static final String SANDBOX_SIGNATURE = "Sandbox-Signature";
    private static final String STRIPE_SECRET = "whsec_1";
    private static final int POLLS_MAX = 200;

    private final StripeStandIn stripe = new StripeStandIn();
    private final HttpServer shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String shopUrl = "http://127.0.0.1:" + shop.getAddress().getPort();
    private final Map<String, String> variables = new HashMap<>();
    private final AllowedDifferences allowed = new AllowedDifferences();
    private final List<String> settings = new ArrayList<>();
    private final int redisPort = Launch.freePort();
    private final Path data;
    private LocalNode node;
    private Redis redis;
    private volatile Client client;
    private volatile SignedNotice notice = new SignedNotice("{}", "none");

    private record SignedNotice(String body, String signature) {}

    ComparedNode(Path data, int partitions) throws IOException {
        this.data = data;
        settings.addAll(List.of(
                "groups.money.partitions=" + partitions,
                "groups.live.partitions=" + partitions,
                "resp.port=" + redisPort,
                "stripe.url=" + stripe.url(),
                "sandbox.webhooks=" + shopUrl + NOTICES));
        stripe.list("other_adjustment", "txn_1", "txn_2");
        shop.createContext("/", this::receive);
        shop.start();
        start();
    }

    private void start() throws IOException {
        node = new LocalNode(data, settings);
        client = node.client();
        redis = new Redis(redisPort);
    }

    /** Restarts the node with a setting and with the secrets of an account at Stripe. */
    void restart(String setting) throws IOException {
        redis.close();
        node.close();
        settings.addAll(List.of(setting, "stripe.key=sk_test_c", "stripe.webhook.secret=" + STRIPE_SECRET));
        start();
    }

    Client client() {
        return client;
    }

    /** The time of the node. */
    Instant now() {
        return Instant.ofEpochSecond(client.get("/api/v1/query?query=time()")
                .expect(200)
                .json()
                .at("/data/result/0")
                .asLong());
    }

    /** The final answer to a line, without the parts that may differ. */
    JsonNode answer(Line line) {
        AtomicInteger polls = new AtomicInteger();
        ObjectNode answer =
                Await.until(() -> send(line), one -> isFinal(line, one) || polls.incrementAndGet() > POLLS_MAX);
        answer.put("final", isFinal(line, answer));
        if (!line.isRead() || !line.awaited().isEmpty()) {
            remember(line, answer.path("body"));
        }
        return allowed.without(line, answer);
    }

    private static boolean isFinal(Line line, JsonNode answer) {
        int status = answer.path("http").asInt();
        boolean isPassing = status == 503
                || (status == 202
                        && !answer.path("body").has("checkout_url")
                        && answer.at("/body/status").asText().equals("PENDING"))
                || answer.findValuesAsText("http_status").stream().anyMatch(List.of("202", "503")::contains);
        return !isPassing && answer.toString().contains(line.awaited());
    }

    private void remember(Line line, JsonNode body) {
        body.forEach(inner -> remember(line, inner));
        body.properties()
                .forEach(member -> variables.put(
                        line.round() + member.getKey(), member.getValue().asText()));
    }

    private String fill(Line line, String text) {
        return VARIABLE.matcher(text).replaceAll(found -> switch (found.group(1)) {
            case "shop" -> shopUrl;
            case "day" ->
                LocalDate.ofInstant(now(), ZoneOffset.UTC)
                        .plusDays(Long.parseLong(found.group(2)))
                        .toString();
            case "token" ->
                variables.getOrDefault(line.round() + "checkout_url", "none").replaceFirst(".*/", "");
            default -> variables.getOrDefault(line.round() + found.group(1), "none");
        });
    }

    private ObjectNode send(Line line) throws IOException {
        ObjectNode answer = JSON.createObjectNode();
        if (line.method().equals("REDIS")) {
            return answer.set(
                    "body", JSON.valueToTree(redis.send(List.of(line.target().split("; ", -1)))));
        }
        String target = fill(line, line.target());
        Got got = line.path().endsWith("/live")
                ? firstEvent(target)
                : request(line.method(), target, fill(line, line.body()));
        answer.put("http", got.status()).put("replayed", got.isReplay());
        return answer.set("body", withLaterPages(target, body(got)));
    }

    private Got request(String method, String target, String body) {
        if (target.equals(NOTICES)) {
            SignedNotice latest = notice;
            return client.post(target, latest.body(), SANDBOX_SIGNATURE, latest.signature());
        }
        if (target.startsWith("/v1/psp/stripe/webhooks")) {
            long time = now().getEpochSecond();
            byte[] mac = Hmac.of(STRIPE_SECRET.getBytes(StandardCharsets.UTF_8), time + "." + body);
            return client.post(
                    target,
                    body,
                    "Stripe-Signature",
                    "t=" + time + ",v1=" + HexFormat.of().formatHex(mac));
        }
        if (body.isEmpty() || body.startsWith("{")) {
            return client.send(method, target, "application/json", body);
        }
        String[] typed = body.split(" ", 2);
        return client.send(method, target, typed[0], typed[1].replace("\\n", "\n"));
    }

    /** A stream answers with its first event, which has the current state. */
    private Got firstEvent(String target) {
        HttpRequest request = HttpRequest.newBuilder(client.base().resolve(target))
                .header("Accept", "text/event-stream")
                .build();
        var response = client.http()
                .sendAsync(request, HttpResponse.BodyHandlers.ofLines())
                .join();
        try (Stream<String> lines = response.body()) {
            String first = assertTimeoutPreemptively(
                    Duration.ofSeconds(30),
                    () -> lines.filter(one -> one.contains("{")).findFirst().orElseThrow(),
                    target);
            return new Got(response.statusCode(), response.headers(), first.substring(first.indexOf('{')));
        }
    }

    private static JsonNode body(Got got) throws IOException {
        String type = got.header("Content-Type");
        if (type.contains("ndjson")) {
            return JSON.readTree(got.body().lines().collect(Collectors.joining(",", "[", "]")));
        }
        return type.contains("json") || type.contains("event-stream")
                ? got.json()
                : JSON.valueToTree(got.body().lines().toList());
    }

    private JsonNode withLaterPages(String target, JsonNode first) {
        JsonNode page = first;
        while (page.hasNonNull("next_cursor")) {
            String cursor = URLEncoder.encode(page.get("next_cursor").asText(), StandardCharsets.UTF_8);
            page = client.get(target + (target.contains("?") ? "&" : "?") + "cursor=" + cursor)
                    .expect(200)
                    .json();
            for (Map.Entry<String, JsonNode> member : page.properties()) {
                if (member.getValue() instanceof ArrayNode items) {
                    first.withArrayProperty(member.getKey()).addAll(items);
                }
            }
        }
        return first;
    }

    /** Passes the sandbox's notices on to the node, and keeps the latest for the program to repeat. */
    private void receive(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        int status = 200;
        if (exchange.getRequestURI().getPath().equals(NOTICES)) {
            notice = new SignedNotice(body, exchange.getRequestHeaders().getFirst(SANDBOX_SIGNATURE));
            status = request("POST", NOTICES, "").status();
        }
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    @Override
    public void close() throws IOException {
        try (stripe) {
            shop.stop(0);
            redis.close();
            node.close();
        }
    }
}
