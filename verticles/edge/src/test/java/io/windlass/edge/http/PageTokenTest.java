package io.windlass.edge.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.RawClient;
import io.windlass.edge.access.AllowedPaths;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.KeySecret;
import io.windlass.edge.access.PageToken;
import io.windlass.edge.access.Quota;
import io.windlass.kernel.endpoint.Endpoint;
import io.windlass.kernel.endpoint.SampleGrants;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PageTokenTest {
    private static final String DIGEST = "/v1/audit/digest";
    private static final String OTHER_SITE = "Origin: http://shop.example\r\n";

    private final KeySecret reader = KeySecret.draw(new Random(2));
    private final long inAnHour = Instant.now().getEpochSecond() + Callers.TOKEN_SECONDS_MAX;
    private final Callers callers =
            new Callers(List.of(reader.key("0", "read", SampleGrants.SYSTEMS).orElseThrow()), () -> Quota.UNLIMITED);
    private final ServerFixture server = new ServerFixture(HttpSettings.of("127.0.0.1", 0), callers);

    @AfterEach
    void stop() {
        server.close();
        assertEquals(List.of(), server.complaints());
    }

    @Test
    void aPageOfAnotherSiteReadsWhatItsTokenIsFor() throws Exception {
        RawClient.Response made = send("POST /v1/tokens?path=" + DIGEST, key());
        assertEquals(201, made.status(), made.body());
        String token = made.body().replaceAll(".*\"token\":\"([^\"]+)\".*", "$1");

        assertEquals(200, digest(token, OTHER_SITE).status());
        RawClient.Response other = send("GET /v1/counters/a?access_token=" + token, "");
        assertEquals(403, other.status());
        assertTrue(other.body().contains("is for " + DIGEST), other.body());
    }

    @Test
    void aTokenThatIsOverOrChangedLetsNobodyIn() throws Exception {
        String over = token(DIGEST, 1);
        assertEquals(401, digest(over, "").status());
        String valid = token(DIGEST, inAnHour);
        assertEquals(200, digest(valid, "").status());
        assertEquals(
                401, digest(valid.substring(0, valid.length() - 2) + "AA", "").status());
    }

    @Test
    void aTokenHasNoRightThatItsKeyLacks() throws Exception {
        RawClient.Response refused = send("POST /v1/tokens?scope=write&path=" + DIGEST, key());
        assertEquals(403, refused.status());
        assertTrue(refused.body().contains("write"), refused.body());
    }

    @Test
    void aSubscriptionNeedsATokenForThePathOfEvents() throws Exception {
        String refused = subscribe(DIGEST);
        assertTrue(refused.contains("\"status\":403"), refused);
        String otherTypes = subscribe("/v1/events?types=Opened");
        assertTrue(otherTypes.contains("\"status\":403"), otherTypes);
        // This server has no events, so an admitted subscription finds none.
        String admitted = subscribe("/v1/events?types=Transferred");
        assertTrue(admitted.contains("\"status\":404"), admitted);
    }

    private String subscribe(String tokenPath) throws Exception {
        CompletableFuture<String> answer = new CompletableFuture<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
                answer.complete(text.toString());
                return answer;
            }
        };
        String target = "/v1/stream?access_token=" + token(tokenPath, inAnHour);
        URI address = URI.create("ws://127.0.0.1:" + server.port() + target);
        WebSocket socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(address, listener)
                .join();
        try {
            socket.sendText("{\"op\":\"subscribe\",\"id\":\"s\",\"types\":\"Transferred\"}", true)
                    .join();
            return answer.get(30, TimeUnit.SECONDS);
        } finally {
            socket.abort();
        }
    }

    private String token(String path, long expiresAt) {
        CompletableFuture<String> text = new CompletableFuture<>();
        PageToken token = new PageToken(
                reader.id(),
                expiresAt,
                Set.of(Endpoint.Scope.READ),
                new AllowedPaths(List.of(path)),
                Optional.empty(),
                0);
        callers.sign(token, text::complete, refusal -> text.cancel(false));
        return text.join();
    }

    private RawClient.Response digest(String token, String headers) throws IOException {
        return send("GET " + DIGEST + "?partition=1&access_token=" + token, headers);
    }

    private String key() {
        return "Authorization: Bearer " + reader.text() + "\r\n";
    }

    private RawClient.Response send(String target, String headers) throws IOException {
        try (RawClient client = server.connect()) {
            return client.send(target + " HTTP/1.1\r\nHost: x\r\n" + headers + "\r\n")
                    .read();
        }
    }
}
