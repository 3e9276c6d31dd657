package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client of the tests, against a server that gives prepared answers. */
class ClientTest {
    private final Queue<Prepared> answers = new ConcurrentLinkedQueue<>();
    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final List<String> positions = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private Client client;

    private record Prepared(int status, String retry, String header, String value) {}

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        client = new Client(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aRequestIsRepeatedAsLongAsItsProblemAsksForThat() {
        refuse(503, "same-id", 0);
        refuse(504, "same-id", 1);
        succeed("1:1");

        client.post("/", "{\"id\":7}").expect(200);

        assertEquals(List.of("{\"id\":7}", "{\"id\":7}", "{\"id\":7}"), bodies);
    }

    @ParameterizedTest
    @ValueSource(strings = {"never", "new-id", "later"})
    void anyOtherProblemIsTheAnswer(String retry) {
        refuse(422, retry, 0);
        succeed("1:1");

        client.post("/", "{}").expect(422);
    }

    @Test
    void anInternalErrorIsNotHiddenByARetry() {
        refuse(500, "same-id", 0);
        succeed("1:1");

        client.post("/", "{}").expect(500);
    }

    @Test
    void aPauseBeyondItsPatienceEndsTheRetries() {
        refuse(429, "same-id", 3_600);
        succeed("1:1");

        client.get("/").expect(429);
    }

    @Test
    void theNewestPositionOfEachPartitionIsSentWithAnyKeyUnlessTheTestGivesOne() {
        List.of("2:5,1:9", "1:7", "1:10", "1:10", "1:10", "1:10").forEach(this::succeed);

        client.post("/", "{}");
        client.get("/");
        client.withKey("other").get("/");
        client.get("/");
        client.get("/?position=3:1");
        client.get("/?consistency=strong");

        assertEquals(List.of("", "1:9,2:5", "1:9,2:5", "1:10,2:5", "", ""), positions);
    }

    @Test
    void aPlainClientNeitherRepeatsNorSendsPositions() {
        succeed("1:1");
        refuse(503, "same-id", 0);
        succeed("1:1");

        client.get("/");
        client.plain().get("/").expect(503);

        assertEquals(List.of("", ""), positions);
    }

    private void succeed(String position) {
        answers.add(new Prepared(200, "", SeenPositions.HEADER, position));
    }

    private void refuse(int status, String retry, int pauseSeconds) {
        answers.add(new Prepared(status, retry, "Retry-After", Integer.toString(pauseSeconds)));
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            positions.add(Objects.toString(exchange.getRequestHeaders().getFirst(SeenPositions.HEADER), ""));
            Prepared next = answers.remove();
            String type = next.retry().isEmpty() ? "application/json" : "application/problem+json";
            exchange.getResponseHeaders().add("Content-Type", type);
            exchange.getResponseHeaders().add(next.header(), next.value());
            byte[] body = ("{\"retry\":\"" + next.retry() + "\"}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(next.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
