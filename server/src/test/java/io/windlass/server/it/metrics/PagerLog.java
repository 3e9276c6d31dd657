package io.windlass.server.it.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Serves the hosts of services at {@code /metrics/MONITOR/JOB/HOST}, and notes when each monitor scrapes and when it
 * notifies {@code /MONITOR/RECEIVER}. Thread-safe.
 */
final class PagerLog implements AutoCloseable {
    private final long startNanos = System.nanoTime();
    private final Map<String, WatchedService> services = new HashMap<>();
    private final Map<String, Map<String, List<Notice>>> notices = new HashMap<>();

    /** The start of each chapter for a monitor, which is its first scrape in that chapter after a restart. */
    private final Map<String, List<Double>> starts = new HashMap<>();

    private final HttpServer server;
    private int chapter;

    /** A page or a resolution, {@code delay} seconds after the start of a chapter. */
    record Notice(String status, int chapter, double delay) {
        @Override
        public String toString() {
            return "%s in chapter %d after %.1f s".formatted(status, chapter, delay);
        }
    }

    PagerLog(List<WatchedService> watched, List<String> monitors) throws IOException {
        watched.forEach(service -> services.put(service.job, service));
        for (String monitor : monitors) {
            notices.put(monitor, new TreeMap<>());
            starts.put(monitor, new ArrayList<>());
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1_000);
        server.createContext("/metrics/", this::scrape);
        server.createContext("/", this::receive);
        server.start();
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    private double now() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /** Changes the hosts and begins a chapter: now, or for monitors that are away when they scrape again. */
    synchronized void beginChapter(boolean areAway) {
        chapter++;
        services.values().forEach(WatchedService::changeHosts);
        if (!areAway) {
            starts.values().forEach(times -> times.add(now()));
        }
    }

    /** The seconds for which a monitor has been in this chapter; 0 before its start. */
    synchronized double elapsed(String monitor) {
        List<Double> times = starts.get(monitor);
        return times.size() > chapter ? now() - times.get(chapter) : 0;
    }

    /** The seconds between the starts of two chapters. */
    synchronized double between(String monitor, int earlier, int later) {
        return starts.get(monitor).get(later) - starts.get(monitor).get(earlier);
    }

    /** The notices of a monitor by job, alert and receiver. Repetitions are left out. */
    synchronized Map<String, List<Notice>> notices(String monitor) {
        Map<String, List<Notice>> copy = new TreeMap<>();
        notices.get(monitor).forEach((key, list) -> copy.put(key, List.copyOf(list)));
        return copy;
    }

    private synchronized void scrape(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/", -1);
        if (starts.get(path[2]).size() == chapter) {
            starts.get(path[2]).add(now());
        }
        answer(exchange, services.get(path[3]).page(path[2], Integer.parseInt(path[4])));
    }

    private synchronized void receive(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/", -1);
        for (JsonNode alert :
                new ObjectMapper().readTree(exchange.getRequestBody()).path("alerts")) {
            Map<String, String> labels = new TreeMap<>();
            alert.path("labels")
                    .properties()
                    .forEach(
                            label -> labels.put(label.getKey(), label.getValue().asText()));
            String key = "%s %s %s to %s".formatted(labels.remove("job"), labels.remove("alertname"), labels, path[2]);
            String status = alert.path("status").asText();
            List<Notice> list = notices.get(path[1]).computeIfAbsent(key, first -> new ArrayList<>());
            if (list.isEmpty() || !list.get(list.size() - 1).status().equals(status)) {
                list.add(new Notice(status, chapter, elapsed(path[1])));
            }
        }
        answer(exchange, "ok");
    }

    private static void answer(HttpExchange exchange, String text) throws IOException {
        exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
        exchange.sendResponseHeaders(text.isEmpty() ? 503 : 200, text.length());
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.US_ASCII));
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
