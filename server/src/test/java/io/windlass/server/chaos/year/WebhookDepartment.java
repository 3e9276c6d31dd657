package io.windlass.server.chaos.year;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Receives webhooks, except on some days. Each fact of the other departments must arrive under exactly one id. */
final class WebhookDepartment implements Department, AutoCloseable {
    /** The beginning of the ids of transfers and payments that the business makes itself. */
    static final String OWN = "own-";

    private static final Duration RETRY_DELAY_MAX = Duration.ofMinutes(10);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, String> ID_MEMBERS = Map.of(
            "transfer.succeeded", "transaction_id",
            "hold.expired", "hold_id",
            "payment.succeeded", "payment_id",
            "payment.failed", "payment_id",
            "reservation.checked_out", "reservation_id",
            "leaderboard.season_ended", "season");

    private final PatientClient api;
    private final HttpServer receiver;
    private final Set<String> owed = ConcurrentHashMap.newKeySet();
    private final Map<String, String> factsByMessage = new ConcurrentHashMap<>();
    private volatile boolean isDown;

    WebhookDepartment(PatientClient api) throws IOException {
        this.api = api;
        this.receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 500);
    }

    void expect(String type, String id) {
        owed.add(type + " " + id);
    }

    @Override
    public void open() {
        receiver.createContext("/", this::receive);
        receiver.start();
        api.put(
                "/v1/webhooks/books",
                "{'url':'http://127.0.0.1:%d/','events':['%s']}",
                receiver.getAddress().getPort(),
                String.join("','", ID_MEMBERS.keySet()));
    }

    @Override
    public void work(BusinessDay day) {
        isDown = day.beginsMonth() && day.month() % 2 == 1;
    }

    @Override
    public void audit(BusinessDay day, Findings findings) {
        isDown = false;
        findings.compare("webhooks", Findings.counts(owed.stream()), Findings.counts(factsByMessage.values().stream()));
    }

    /** A delivery can fail just before the receiver is back, and then waits for its next retry. */
    @Override
    public Duration settlingTime() {
        return Department.super.settlingTime().plus(RETRY_DELAY_MAX);
    }

    @Override
    public void close() {
        receiver.stop(0);
    }

    private void receive(HttpExchange exchange) throws IOException {
        JsonNode message = JSON.readTree(exchange.getRequestBody().readAllBytes());
        String type = message.path("type").asText();
        String id = message.path("data").path(ID_MEMBERS.get(type)).asText();
        boolean isInternal = (type.startsWith("transfer.") || type.startsWith("payment.")) && !id.startsWith(OWN);
        boolean accepts = !isDown;
        if (accepts && !isInternal) {
            factsByMessage.put(exchange.getRequestHeaders().getFirst("webhook-id"), type + " " + id);
        }
        exchange.sendResponseHeaders(accepts ? 204 : 503, -1);
        exchange.close();
    }
}
