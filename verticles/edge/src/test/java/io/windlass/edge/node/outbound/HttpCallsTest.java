package io.windlass.edge.node.outbound;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.windlass.kernel.effect.CallResult;
import io.windlass.kernel.effect.HttpCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Calls a server of its own on the loopback address. */
class HttpCallsTest {
    private final Vertx vertx = Vertx.vertx();
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private String url = "";

    @BeforeEach
    void start() throws Exception {
        HttpServer server = vertx.createHttpServer().requestHandler(this::serve);
        int port = await(server.listen(0, "127.0.0.1").map(HttpServer::actualPort));
        url = "http://127.0.0.1:" + port;
    }

    @AfterEach
    void stop() throws Exception {
        await(vertx.close());
    }

    private static <T> T await(io.vertx.core.Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    private void serve(HttpServerRequest request) {
        request.body()
                .onSuccess(
                        body -> {
                            heard.add(request.method() + " " + request.path() + " " + body);
                            switch (request.path()) {
                                case "/moved" ->
                                        request.response()
                                                .setStatusCode(302)
                                                .putHeader("Location", url + "/elsewhere")
                                                .end();
                                case "/long" -> request.response().end("x".repeat(1_000_000));
                                case "/hangup" -> request.connection().close();
                                default -> request.response().end("{\"id\":\"a\",\"n\":7}");
                            }
                        });
    }

    private CallResult send(String path, HttpCall.Reach reach, boolean isPrivateAllowed)
            throws Exception {
        CompletableFuture<CallResult> result = new CompletableFuture<>();
        new HttpCalls(vertx, isPrivateAllowed)
                .send(
                        new HttpCall("POST", url + path, Map.of("X-A", "b"), "body", reach),
                        result::complete);
        return result.get(10, TimeUnit.SECONDS);
    }

    @Test
    void theAnswerComesWithItsStatusAndMembers() throws Exception {
        CallResult result = send("/a", HttpCall.Reach.ANY, false);
        assertEquals(200, result.status());
        assertEquals(Optional.of("a"), result.members().text("id"));
        assertEquals(Optional.of(7L), result.members().number("n"));
        assertEquals(List.of("POST /a body"), heard);
    }

    @Test
    void anAddressThatAClientHasChosenIsNotOneOfThisComputer() throws Exception {
        CallResult result = send("/a", HttpCall.Reach.PUBLIC, false);
        assertEquals(CallResult.NONE, result.status());
        assertTrue(result.trouble().contains("not a public IP address"), result.trouble());
        assertEquals(List.of(), heard);
        assertEquals(200, send("/a", HttpCall.Reach.PUBLIC, true).status());
    }

    @Test
    void redirectsAreNotFollowed() throws Exception {
        assertEquals(302, send("/moved", HttpCall.Reach.ANY, false).status());
        assertEquals(List.of("POST /moved body"), heard);
    }

    @Test
    void ofALongAnswerOnlyTheStatusCounts() throws Exception {
        CallResult result = send("/long", HttpCall.Reach.ANY, false);
        assertEquals(200, result.status());
        assertEquals(Map.of(), result.members().values());
    }

    @Test
    void aLostConnectionIsNoAnswer() throws Exception {
        CallResult result = send("/hangup", HttpCall.Reach.ANY, false);
        assertEquals(CallResult.NONE, result.status());
        assertTrue(!result.trouble().isEmpty());
    }
}
