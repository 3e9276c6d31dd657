package io.windlass.server.it.payment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * A stand-in for Stripe on the loopback address. It answers with minimal objects, or with Stripe's
 * samples if {@code -Dwindlass.stripe.fixtures} names the {@code fixtures3.json} of stripe/openapi.
 */
public final class StripeStandIn implements AutoCloseable {
    static final String KEY = "sk_test_1";

    private static final String MINIMAL = """
            {"resources":{
            "checkout.session":{"id":"cs_1","object":"checkout.session","status":"open",
              "payment_status":"unpaid","url":"https://checkout.example/cs_1"},
            "refund":{"id":"re_1","object":"refund","status":"succeeded"},
            "transfer":{"id":"tr_1","object":"transfer"},
            "event":{"id":"evt_1","object":"event","api_version":"2020-08-27"}}}""";

    /** The POSTs of the node, one for each path. */
    final List<String> ofNode = new CopyOnWriteArrayList<>();

    /** The POSTs with another secret key. */
    final List<String> ofPeer = new CopyOnWriteArrayList<>();

    volatile boolean refusesTransfers;

    private final Set<String> keys = new HashSet<>();
    private final JsonNode objects;
    private final HttpServer server;

    public StripeStandIn() throws IOException {
        String file = System.getProperty("windlass.stripe.fixtures", "");
        objects = new ObjectMapper()
                .readTree(file.isEmpty() ? MINIMAL : Files.readString(Path.of(file)))
                .get("resources");
        listFees();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Lists a fee with each id as the account's balance transactions. */
    public void listFees(String... ids) {
        list("fee", ids);
    }

    /** Lists an entry of a category with each id. */
    public void list(String category, String... ids) {
        ArrayNode data = ((ObjectNode) objects).putObject("list").putArray("data");
        for (String id : ids) {
            data.addObject()
                    .put("id", id)
                    .put("reporting_category", category)
                    .put("amount", -5)
                    .put("currency", "usd");
        }
    }

    /** The body of the webhook that says that p-1 is paid. */
    String paidEvent() {
        ObjectNode session = objects.get("checkout.session").deepCopy();
        session.put("payment_status", "paid").put("status", "complete").put("payment_intent", "pi_1");
        session.putObject("metadata").put("tenant", "0").put("payment_id", "p-1");
        ObjectNode event = objects.get("event").deepCopy();
        event.put("type", "checkout.session.completed").putObject("data").set("object", session);
        return event.toString();
    }

    /** The first answer to each POST of the node is an error. */
    private void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String request = path + fields(exchange.getRequestBody().readAllBytes());
        String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        int status = 200;
        if (!exchange.getRequestHeaders().getFirst("Authorization").equals("Bearer " + KEY)) {
            ofPeer.add(request);
        } else if (refusesTransfers && path.equals("/v1/transfers")) {
            status = 400;
        } else if (key != null && keys.add(path)) {
            ofNode.add(request);
            status = 500;
        }
        String kind = switch (path) {
            case "/v1/refunds" -> "refund";
            case "/v1/transfers" -> "transfer";
            case "/v1/balance_transactions" -> "list";
            default -> "checkout.session";
        };
        String body = status == 400
                ? "{\"error\":{\"type\":\"invalid_request_error\"}}"
                : objects.get(kind).toString();
        byte[] answer = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    }

    /** The sorted fields of a form, without the values that the node chooses. */
    private static List<String> fields(byte[] form) {
        return Stream.of(new String(form, StandardCharsets.UTF_8).split("&", -1))
                .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                .map(field -> field.replaceFirst("^(expires_at|transfer_group)=.+", "$1"))
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
