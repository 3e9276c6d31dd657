package io.windlass.edge.node.outbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import io.windlass.kernel.effect.HttpCall;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Responses that bend HTTP, and responses that are cut. */
class OddServersTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String GZIP = OK + "Content-Encoding: gzip\r\n\r\n";
    private static final String PAGE = "a 123456789\n";

    private final Vertx vertx = Vertx.vertx();
    private final HttpExchanges exchanges = new HttpExchanges(
            vertx,
            new Egress(
                    vertx,
                    EgressSettings.of(new AddressPolicy(List.of(), false)),
                    new HttpClientOptions(),
                    new PoolOptions()));

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    /** The body, or an exclamation mark and the failure. */
    private String get(String scheme, String response) {
        int port = vertx.createNetServer()
                .connectHandler(socket -> socket.handler(
                        request -> socket.handler(null).end(Buffer.buffer(response.getBytes(ISO_8859_1)))))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        HttpCall call = new HttpCall("GET", scheme + "://127.0.0.1:" + port, Map.of(), "", 0);
        return exchanges
                .send(call, 60_000, head -> ResponseBody.read(head, 1_000))
                .map(Object::toString)
                .otherwise(why -> "!" + why.getMessage())
                .await();
    }

    private static String gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(ISO_8859_1));
        }
        return bytes.toString(ISO_8859_1);
    }

    @Test
    void theResponsesThatGoTakesAreRead() {
        assertEquals(PAGE, get("http", "HTTP/1.1 200 OK\nContent-Length: 12\n\n" + PAGE));
        assertEquals(PAGE, get("http", OK + "X-Long: " + "x".repeat(100_000) + "\r\n\r\n" + PAGE));
        assertEquals(PAGE, get("http", OK + "Content-Length: 12\r\nContent-Length: 12\r\n\r\n" + PAGE));
    }

    @Test
    void twoLengthsAndAShortBodyAreRefused() {
        for (String rest : List.of(
                "Content-Length: 5\r\nContent-Length: 12\r\n\r\n" + PAGE,
                "Content-Length: 12\r\n\r\na 1234",
                "Transfer-Encoding: chunked\r\n\r\n6\r\na 1234\r\n")) {
            assertTrue(get("http", OK + rest).startsWith("!"), rest);
        }
    }

    @Test
    void aCompressedPageIsReadWholeOrNotAtAll() throws IOException {
        String packed = gzip(PAGE);

        assertEquals(PAGE + PAGE, get("http", GZIP + packed + packed));
        for (int length = 0; length < packed.length(); length++) {
            assertEquals("!the compressed page is cut or damaged", get("http", GZIP + packed.substring(0, length)));
        }
        assertEquals("!the page has more than 1000 bytes", get("http", GZIP + gzip(PAGE.repeat(100))));
    }

    @Test
    void aServerWithoutTlsIsNamed() {
        assertEquals("!the TLS handshake has failed: the server does not speak TLS", get("https", OK + "\r\n" + PAGE));
    }
}
