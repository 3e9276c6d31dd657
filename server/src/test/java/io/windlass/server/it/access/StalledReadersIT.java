package io.windlass.server.it.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.edge.access.UserStreams;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One user's app opens streams and downloads, and reads none of them. */
@Tag("wallet")
@Tag("platform")
class StalledReadersIT {
    private static final String EVENTS = "/v1/events?account_id=shop";
    private static final String LINES = "application/x-ndjson";
    private static final String SERVER_SENT = "text/event-stream";
    private static final String UPGRADE = "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
            + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==";
    private static final int BATCH = 4_000;
    private static final int BATCHES = 4;

    private final List<Socket> sockets = new ArrayList<>();
    private KeyedNode node;
    private Client shop;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        node = new KeyedNode(data, launch -> launch.with("systems=wallet"));
        node.owner().put("/v1/accounts/bank", Bodies.account("external")).expect(201);
        node.owner().put("/v1/accounts/shop", Bodies.account("customer")).expect(201);
        shop = node.token(node.owner(), "user=shop");
    }

    @AfterEach
    void stop() throws IOException {
        closeSockets();
        node.close();
    }

    @Test
    void aUserWithTooManyStreamsIsRefusedAloneUntilOneCloses() throws IOException {
        for (int i = 0; i < UserStreams.MAX / 2; i++) {
            assertEquals(101, open(shop, "/v1/stream", UPGRADE));
            assertEquals(200, open(shop, EVENTS, "Accept: " + SERVER_SENT));
        }

        assertEquals(429, open(shop, "/v1/stream", UPGRADE));
        assertEquals(429, open(shop, EVENTS, "Accept: " + SERVER_SENT));
        assertEquals(429, open(shop, EVENTS, "Accept: " + LINES));
        shop.get("/v1/accounts/shop").expect(200);
        assertEquals(101, open(node.token(node.owner(), "user=ben"), "/v1/stream", UPGRADE));
        node.server.awaitError("the node sheds streams of one user");
        assertTrue(node.owner().get("/metrics").body().matches("(?s).*shed_total\\{work=\"user_streams\"} [1-9].*"));

        sockets.get(0).close();
        Await.until(() -> open(shop, "/v1/stream", UPGRADE) == 101);
        sockets.get(1).close();
        Await.until(() -> open(shop, "/v1/stream", UPGRADE) == 101);
    }

    @Test
    void downloadsThatHaveEndedDoNotCount() {
        for (int i = 0; i <= UserStreams.MAX; i++) {
            shop.plain().send("GET", EVENTS, "", "Accept", LINES).expect(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {LINES, SERVER_SENT})
    void aStalledReaderIsChargedOnePageAndOthersReadOn(String type) throws IOException {
        sell();
        int stalled = 3;
        // The first event stream reserves the memory that all of them share.
        assertEquals(200, open(node.owner(), "/v1/events?account_id=shop&types=hold.*", "Accept: " + SERVER_SENT));
        double shared = unreadBytes();

        for (int i = 0; i < stalled; i++) {
            assertEquals(200, open(shop, EVENTS, "Accept: " + type));
        }
        String whole = shop.send("GET", EVENTS, "", "Accept", LINES).expect(200).body();

        assertEquals(
                BATCHES * BATCH,
                whole.lines().filter(line -> line.contains("sale-")).count());
        double unread = Await.until(() -> unreadBytes() - shared, bytes -> bytes > stalled * 10_000);
        assertTrue(unread < stalled * (1 << 20), unread + " bytes wait");
        closeSockets();
        Await.until(this::unreadBytes, bytes -> bytes == 0);
    }

    /** Makes more events than the sockets of both sides hold. */
    private void sell() {
        for (int batch = 0; batch < BATCHES; batch++) {
            String sales = IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                    .mapToObj(i -> Bodies.transfer("bank", "shop", "0.01", "sale-" + i))
                    .collect(Collectors.joining(",", "{\"transfers\":[", "]}"));
            node.owner().post("/v1/transfers/batch", sales).expect(200);
        }
    }

    private double unreadBytes() {
        return node.owner()
                .get("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("windlass_unread_reply_bytes "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                .sum();
    }

    /** Sends a request on a new connection, and reads no more than the status. */
    private int open(Client as, String target, String headers) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4_096);
        socket.connect(new InetSocketAddress(as.base().getHost(), as.base().getPort()));
        String request = "GET " + target + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + as.key() + "\r\n";
        socket.getOutputStream().write((request + headers + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        String start =
                new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), StandardCharsets.US_ASCII);
        return Integer.parseInt(start.substring("HTTP/1.1 ".length()));
    }

    private void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
