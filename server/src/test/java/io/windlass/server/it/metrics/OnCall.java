package io.windlass.server.it.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;

/** Hosts to scrape at {@code /metrics}, and webhooks at {@code /SYSTEM/RECEIVER} that remember their pages. */
final class OnCall implements AutoCloseable {
    final Set<String> down = new ConcurrentSkipListSet<>();

    /** The systems that have got a status other than 200. */
    final Set<String> refused = new ConcurrentSkipListSet<>();

    volatile int status = 200;

    private final Map<String, Map<String, String>> pages = new ConcurrentHashMap<>();
    private final HttpServer server;

    OnCall() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/metrics",
                exchange -> answer(
                        exchange,
                        200,
                        "alive 1\n"
                                + String.join(
                                        "",
                                        down.stream()
                                                .map(host -> "down{host=\"" + host + "\"} 1\n")
                                                .toList())));
        server.createContext("/", this::receive);
        server.start();
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    /** For each receiver and host, a plus for each page and a minus for each end. Repetitions are left out. */
    Map<String, String> pages(String system) {
        return pages.computeIfAbsent(system, first -> new ConcurrentSkipListMap<>());
    }

    static void note(Map<String, String> pages, String receiver, String host, String sign) {
        pages.merge(receiver + " " + host, sign, (before, next) -> before.endsWith(next) ? before : before + next);
    }

    private void receive(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/", -1);
        JsonNode body = new ObjectMapper().readTree(exchange.getRequestBody());
        int answer = status;
        if (answer == 200) {
            body.path("alerts")
                    .forEach(alert -> note(
                            pages(path[1]),
                            path[2],
                            alert.at("/labels/host").asText(),
                            alert.path("status").asText().equals("firing") ? "+" : "-"));
        } else {
            refused.add(path[1]);
        }
        answer(exchange, answer, "ok");
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
        exchange.sendResponseHeaders(status, text.length());
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.US_ASCII));
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
