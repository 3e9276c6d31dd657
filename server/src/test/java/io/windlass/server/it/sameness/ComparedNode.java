package io.windlass.server.it.sameness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.windlass.base.client.Await;
import io.windlass.base.wire.Hmac;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Redis;
import io.windlass.server.it.harness.RunningServer;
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
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node with the client that runs a program on it, and a shop that receives its webhooks. */
final class ComparedNode implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern VARIABLE = Pattern.compile("\\$([a-z_]+(?:ID)?)([0-9]*)");
    private static final String NOTICES = "/v1/psp/sandbox/webhooks";
    private static final String SANDBOX_SIGNATURE = "Sandbox-Signature";
    private static final String STRIPE_SECRET = "whsec_1";
    private static final int POLLS_MAX = 200;

    private final StripeStandIn stripe = new StripeStandIn();
    private final HttpServer shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String shopUrl = "http://127.0.0.1:" + shop.getAddress().getPort();
    private final Map<String, String> variables = new HashMap<>();
    private final int redisPort = Launch.freePort();
    private final String ownerKey;
    private Launch launch;
    private Optional<Path> checkout;
    private RunningServer node;
    private Redis redis;
    private volatile Client client;
    private volatile SignedNotice notice = new SignedNotice("{}", "none");

    private record SignedNotice(String body, String signature) {}

    /**
     * Starts a node.
     *
     * @param checkout the version that it runs; empty for this build
     * @param ownerKey the key of requests that name no other; empty for a node without keys
     */
    ComparedNode(Path data, Optional<Path> checkout, List<String> settings, String ownerKey) throws IOException {
        this.ownerKey = ownerKey;
        launch = Launch.on(data)
                .with("log.segment.bytes=1048576")
                .with("resp.port=" + redisPort)
                .with("stripe.url=" + stripe.url())
                .with("sandbox.webhooks=" + shopUrl + NOTICES);
        settings.forEach(setting -> launch = launch.with(setting));
        stripe.list("other_adjustment", "txn_1", "txn_2");
        shop.createContext("/", this::receive);
        shop.start();
        start(checkout);
    }

    private void start(Optional<Path> version) throws IOException {
        checkout = version;
        node = version.map(launch::from).orElse(launch).startReady();
        client = with(node.client(), ownerKey);
        redis = new Redis(redisPort);
        if (!ownerKey.isEmpty()) {
            assertEquals("+OK", redis.send("AUTH " + ownerKey));
        }
    }

    private void stop() throws IOException {
        redis.close();
        assertEquals(0, node.terminate(), node::stderr);
    }

    /** Restarts the node with a setting and with the secrets of an account at Stripe. */
    void restart(String setting) throws IOException {
        launch = launch.with(setting).with("stripe.key=sk_test_c").with("stripe.webhook.secret=" + STRIPE_SECRET);
        continueAs(checkout);
    }

    /** Restarts the node on its data with that version, or with this build. */
    void continueAs(Optional<Path> version) throws IOException {
        stop();
        start(version);
    }

    private static Client with(Client client, String key) {
        return new Client(client.base(), client.http(), key);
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

    /** The final answer to a line. */
    ObjectNode answer(Line line) {
        AtomicInteger polls = new AtomicInteger();
        ObjectNode answer =
                Await.until(() -> send(line), one -> isFinal(line, one) || polls.incrementAndGet() > POLLS_MAX);
        answer.put("final", isFinal(line, answer));
        if (!line.isRead() || !line.awaited().isEmpty()) {
            remember(line, answer.path("body"));
        }
        if (answer.findValue("receipt") != null) {
            variables.put(
                    line.round() + "receipts", answer.findValues("receipt").toString());
        }
        if (line.isOf("/v1/tokens")) {
            variables.put(
                    line.round() + line.target().replaceFirst(".*user=", ""),
                    answer.at("/body/token").asText("none"));
        }
        return answer;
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
            case "day" -> today().plusDays(Long.parseLong(found.group(2))).toString();
            case "yesterday" -> today().minusDays(1).toString();
            case "second" -> sinceYesterday(found.group(2));
            case "nanos" -> sinceYesterday(found.group(2)) + "000000000";
            case "token" ->
                variables.getOrDefault(line.round() + "checkout_url", "none").replaceFirst(".*/", "");
            default -> variables.getOrDefault(line.round() + found.group(1), "none");
        });
    }

    private LocalDate today() {
        return LocalDate.ofInstant(now(), ZoneOffset.UTC);
    }

    private String sinceYesterday(String seconds) {
        return Long.toString(
                today().minusDays(1).atStartOfDay(ZoneOffset.UTC).toEpochSecond() + Long.parseLong(seconds));
    }

    private ObjectNode send(Line line) throws IOException {
        ObjectNode answer = JSON.createObjectNode();
        if (line.method().equals("REDIS")) {
            return answer.set(
                    "body", JSON.valueToTree(redis.send(List.of(line.target().split("; ", -1)))));
        }
        String target = fill(line, line.target());
        Client sender = line.bearer().isEmpty()
                ? client
                : with(client, variables.getOrDefault(line.round() + line.bearer(), "none"));
        Got got = line.path().endsWith("/live")
                ? firstEvent(sender, target)
                : request(sender, line, target, fill(line, line.body()));
        answer.put("http", got.status())
                .put("content_type", got.header("Content-Type"))
                .put("replayed", got.isReplay())
                .put("key_ignored", got.header("Idempotency-Ignored"));
        return answer.set("body", withLaterPages(sender, target, body(got)));
    }

    private Got passNotice() {
        SignedNotice latest = notice;
        return client.post(NOTICES, latest.body(), SANDBOX_SIGNATURE, latest.signature());
    }

    private Got request(Client sender, Line line, String target, String body) {
        if (target.equals(NOTICES)) {
            return passNotice();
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
        if (!line.once().isEmpty()) {
            return sender.send(line.method(), target, body, "Idempotency-Key", line.once());
        }
        if (body.isEmpty() || body.startsWith("{")) {
            return sender.send(line.method(), target, "application/json", body);
        }
        String[] typed = body.split(" ", 2);
        return sender.send(line.method(), target, typed[0], typed[1].replace("\\n", "\n"));
    }

    /** A stream answers with its first event, which has the current state. */
    private static Got firstEvent(Client sender, String target) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(sender.base().resolve(target)).header("Accept", "text/event-stream");
        if (!sender.key().isEmpty()) {
            request.header("Authorization", "Bearer " + sender.key());
        }
        var response = sender.http()
                .sendAsync(request.build(), HttpResponse.BodyHandlers.ofLines())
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

    private static JsonNode withLaterPages(Client sender, String target, JsonNode first) {
        JsonNode page = first;
        while (page.hasNonNull("next_cursor")) {
            String cursor = URLEncoder.encode(page.get("next_cursor").asText(), StandardCharsets.UTF_8);
            page = sender.get(target + (target.contains("?") ? "&" : "?") + "cursor=" + cursor)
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
            status = passNotice().status();
        }
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    @Override
    public void close() throws IOException {
        try (stripe) {
            shop.stop(0);
            stop();
        }
    }
}
