package io.windlass.edge.http;

import static io.windlass.edge.http.HttpVerticleTest.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.RawClient;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node without keys, and a browser that shows pages of other sites. */
class ForeignPagesTest {
    private static final String RESET = "POST /v1/counters/visits/reset";
    private static final String UPGRADE = String.join(
            "\r\n",
            "Upgrade: websocket",
            "Connection: Upgrade",
            "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
            "");

    private final ServerFixture server = new ServerFixture();

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Origin: http://evil.example",
                "Origin: http://x:81",
                "Origin: null",
                "Sec-Fetch-Site: cross-site",
                "Sec-Fetch-Site: same-site"
            })
    void aPageOfAnotherSiteChangesNothingAndOpensNoWebSocket(String header) throws Exception {
        assertProblem(403, "forbidden", send(RESET, header + "\r\n"));
        assertProblem(404, "counter-not-found", send("GET /v1/counters/visits", ""));
        for (String path : new String[] {"/v1/stream", "/v1/console/live"}) {
            assertProblem(403, "forbidden", send("GET " + path, header + "\r\n" + UPGRADE));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Origin: http://x\r\n",
                "Origin: https://X\r\n",
                "Sec-Fetch-Site: none\r\n",
                "Sec-Fetch-Site: same-origin\r\nOrigin: https://behind-a-proxy.example\r\n"
            })
    void programsAndPagesOfTheNodeAreServed(String headers) throws Exception {
        assertEquals(201, send(RESET, headers).status());
        assertEquals(101, send("GET /v1/stream", headers + UPGRADE).status());
    }

    @Test
    void aLinkOnAnotherSiteLeadsToTheNode() throws Exception {
        String headers = "Sec-Fetch-Site: cross-site\r\n";
        assertEquals(200, send("GET /", headers).status());
        assertEquals(200, send("GET /v1/audit/digest?partition=1", headers).status());
    }

    private RawClient.Response send(String target, String headers) throws IOException {
        try (RawClient client = server.connect()) {
            return client.send(target + " HTTP/1.1\r\nHost: x\r\n" + headers + "\r\n")
                    .read();
        }
    }
}
