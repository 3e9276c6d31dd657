package io.windlass.edge.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.client.RawClient;
import io.windlass.base.client.RawClient.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Large bodies that wait for their answers, and the requests beside them. */
class LargeBodiesTest {
    private static final String ADD = "/v1/counters/visits/add";
    private static final String BATCH = ADD + "/batch";
    private static final String ITEMS = "{\"counts\":[{\"transaction_id\":\"t-1\",\"amount\":1}]}";
    private static final int LARGE_BYTES = 2 << 20;
    private static final int WEBHOOK_BYTES = 30_000;

    private final ServerFixture server = new ServerFixture();
    private final List<RawClient> clients = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
        server.close();
    }

    @Test
    void aTenantWhoseClientHasGivenUpGetsFewerLargeBodiesAndAllSmallOnes() throws IOException {
        for (int held = 1; held <= 4; held++) {
            var _ = server.service.holdNextBatch();
            connect().post(BATCH, padded(ITEMS, LARGE_BYTES));
            int items = held;
            Await.until(() -> server.service.itemsSeen() == items);
        }
        assertEquals(
                200, connect().post(BATCH, padded(ITEMS, LARGE_BYTES)).read().status());

        clients.get(0).close();
        Await.until(() -> server.connections() == 4);

        Response refused = announce(LARGE_BYTES).read();
        assertEquals(503, refused.status());
        assertTrue(refused.body().contains("leave before their answer"), refused::body);
        assertEquals(
                200, connect().post(BATCH, padded(ITEMS, WEBHOOK_BYTES)).read().status());
    }

    @Test
    void aSmallBodyIsServedWhileLargeOnesFillTheMemory() throws IOException {
        server.fillBodies();

        assertEquals(503, announce(LARGE_BYTES).read().status());
        assertEquals(
                200, connect().post(BATCH, padded(ITEMS, WEBHOOK_BYTES)).read().status());
    }

    /** Sends the first parts of a body. */
    private RawClient announce(int bytes) throws IOException {
        String head = "POST " + BATCH + " HTTP/1.1\r\nHost: x\r\nContent-Length: " + bytes + "\r\n\r\n";
        return connect().send(head + " ".repeat(WEBHOOK_BYTES));
    }

    private RawClient connect() throws IOException {
        clients.add(server.connect());
        return clients.get(clients.size() - 1);
    }

    private static String padded(String json, int bytes) {
        return json + " ".repeat(bytes - json.length());
    }
}
