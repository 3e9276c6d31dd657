package io.windlass.metrics.alerting.notify;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.windlass.metrics.config.Json;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.xml.parsers.DocumentBuilderFactory;

/**
 * Slack, PagerDuty, Twilio and a webhook on the loopback address. Each refuses what its
 * documentation says that it refuses.
 */
final class StandIns implements AutoCloseable {
    static final String ROUTING_KEY = "0123456789abcdef0123456789abcdef";
    static final String ACCOUNT = "AC" + ROUTING_KEY;

    /** The bodies that were accepted, by path; for a call, its number and what was said. */
    final Map<String, List<String>> taken = new ConcurrentHashMap<>();

    /** The keys of the open alerts of PagerDuty. */
    final Set<String> open = ConcurrentHashMap.newKeySet();

    /** Answers every request unless it is 0. */
    volatile int outage;

    /** The next answers to the question for the status of a call. */
    final List<String> callStates = new CopyOnWriteArrayList<>();

    private final HttpServer server;

    private record Answer(int status, String body) {}

    StandIns() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException trouble) {
            throw new UncheckedIOException(trouble);
        }
        server.createContext("/", this::serve);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    List<String> taken(String path) {
        return taken.computeIfAbsent(path, first -> new CopyOnWriteArrayList<>());
    }

    private void serve(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        Answer answer = outage == 0 ? answer(exchange, body) : new Answer(outage, "later");
        if (answer.status() == 429) {
            exchange.getResponseHeaders().set("Retry-After", "30");
        }
        byte[] bytes = answer.body().replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(answer.status(), bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private Answer answer(HttpExchange exchange, String body) {
        String path = exchange.getRequestURI().getPath();
        String login = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        String type = exchange.getRequestHeaders().getFirst("Content-Type");
        if (path.equals("/2010-04-01/Accounts/" + ACCOUNT + "/Calls.json")) {
            return twilio(login, type.equals("application/x-www-form-urlencoded") ? body : "");
        }
        if (path.endsWith(ACCOUNT + "/Calls/CA1.json") && login.startsWith("Basic ")) {
            return new Answer(200, "{'status':'" + (callStates.isEmpty() ? "completed" : callStates.remove(0)) + "'}");
        }
        if (!exchange.getRequestMethod().equals("POST") || !type.startsWith("application/json")) {
            return new Answer(400, "invalid_payload");
        }
        Answer answer = switch (path) {
            case "/services/T/B/key", "/services/T/B/other" -> slack(Json.tree(body));
            case "/api/chat.postMessage" -> slackApi(login, Json.tree(body));
            case "/v2/enqueue", "/eu/v2/enqueue" -> pagerDuty(body);
            case "/hook", "/hook/few" -> new Answer(200, "ok");
            case "/hook/locked" -> new Answer(login.equals("Basic YTpi") ? 200 : 401, "ok");
            default -> new Answer(404, "no_service");
        };
        if (answer.status() < 300 && !answer.body().contains("false")) {
            taken(path).add(body);
        }
        return answer;
    }

    private static Answer slack(JsonNode message) {
        if (!message.has("text") && message.path("attachments").isEmpty()) {
            return new Answer(400, "no_text");
        }
        if (message.path("attachments").size() > 100) {
            return new Answer(400, "too_many_attachments");
        }
        return message.path("channel").asText("#ops").equals("#ops")
                ? new Answer(200, "ok")
                : new Answer(404, "channel_not_found");
    }

    private static Answer slackApi(String login, JsonNode message) {
        if (!login.equals("Bearer xoxb-1")) {
            return new Answer(200, "{'ok':false,'error':'invalid_auth'}");
        }
        return message.has("channel") && slack(message).status() == 200
                ? new Answer(200, "{'ok':true}")
                : new Answer(200, "{'ok':false,'error':'channel_not_found'}");
    }

    private Answer pagerDuty(String body) {
        JsonNode event = Json.tree(body);
        String action = event.path("event_action").asText();
        String key = event.path("dedup_key").asText();
        String summary = event.at("/payload/summary").asText();
        Map<String, Boolean> rules = Map.of(
                "size",
                body.getBytes(StandardCharsets.UTF_8).length <= 512_000,
                "routing_key",
                event.path("routing_key").asText().length() == 32,
                "event_action",
                action.matches("trigger|acknowledge|resolve"),
                "dedup_key",
                key.length() <= 255 && (action.equals("trigger") || !key.isEmpty()),
                "summary",
                !summary.isEmpty() && summary.codePoints().count() <= 1_024,
                "source",
                !event.at("/payload/source").asText().isEmpty(),
                "severity",
                event.at("/payload/severity").asText().matches("critical|error|warning|info"));
        for (Map.Entry<String, Boolean> rule : rules.entrySet()) {
            if (!rule.getValue()) {
                return new Answer(400, "{'status':'invalid event','errors':['" + rule.getKey() + " is invalid']}");
            }
        }
        if (action.equals("trigger")) {
            open.add(key);
        } else {
            open.remove(key);
        }
        return new Answer(202, "{'status':'success'}");
    }

    private Answer twilio(String login, String body) {
        byte[] right = (ACCOUNT + ":token").getBytes(StandardCharsets.UTF_8);
        if (!login.equals("Basic " + java.util.Base64.getEncoder().encodeToString(right))) {
            return new Answer(401, "{'code':20003}");
        }
        Map<String, String> form = new HashMap<>();
        for (String pair : body.split("&", -1)) {
            String value = pair.substring(pair.indexOf('=') + 1);
            form.put(pair.split("=", -1)[0], URLDecoder.decode(value, StandardCharsets.UTF_8));
        }
        if (!form.getOrDefault("To", "").matches("\\+[1-9]\\d{6,14}")) {
            return new Answer(400, "{'code':21211}");
        }
        if (!form.getOrDefault("From", "").matches("\\+[1-9]\\d{6,14}")) {
            return new Answer(400, "{'code':21212}");
        }
        String twiml = form.getOrDefault("Twiml", "");
        if (twiml.length() > 4_000) {
            return new Answer(400, "{'code':32018}");
        }
        try {
            var source = new org.xml.sax.InputSource(new StringReader(twiml));
            var root = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(source)
                    .getDocumentElement();
            if (!root.getTagName().equals("Response")
                    || root.getElementsByTagName("*").getLength() != 1) {
                return new Answer(400, "{'code':12200}");
            }
            taken("calls")
                    .add(form.get("To")
                            + " "
                            + root.getElementsByTagName("Say").item(0).getTextContent());
            return new Answer(201, "{'sid':'CA1','status':'queued'}");
        } catch (Exception malformed) {
            return new Answer(400, "{'code':12100}");
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
