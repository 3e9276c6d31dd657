package io.windlass.edge.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.windlass.base.client.Await;
import io.windlass.base.client.RawClient;
import io.windlass.edge.access.Callers;
import io.windlass.edge.access.Quota;
import io.windlass.edge.http.connection.HttpTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SlowClientTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final HttpSettings USUAL = HttpSettings.of("127.0.0.1", 0);

    /** Its answers are more than the sockets of both sides hold. */
    private static final String PIPELINE = "GET /health/live HTTP/1.1\r\nHost: x\r\n\r\n".repeat(10_000);

    @Test
    void aClientThatPipelinesRequestsAndNeverReadsIsClosed() throws Exception {
        HttpTimes times = new HttpTimes(LONG, LONG, Duration.ofSeconds(1));
        HttpSettings settings =
                new HttpSettings(USUAL.address(), Optional.empty(), USUAL.sizes(), times, USUAL.stream(), List.of());
        Callers callers = new Callers(List.of(), () -> Quota.UNLIMITED);
        try (ServerFixture server = new ServerFixture(settings, callers);
                RawClient client = server.connect()) {
            // a write that waits for the server ends when that closes the connection
            assertThrows(IOException.class, () -> sendForEver(client));
            Await.until(() -> server.connections() == 0);
            assertEquals(1, server.complaints().size());
        }
    }

    private static void sendForEver(RawClient client) throws IOException {
        while (true) {
            client.send(PIPELINE);
        }
    }
}
