package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Got;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that may open 512 files meets more visitors than that. */
@Tag("full")
class FewFilesIT {
    private static final int VISITORS = 600;

    /** An address of this machine that is not the payer's. */
    private static final String THEIR_ADDRESS = "127.0.0.2";

    @TempDir
    private Path data;

    @Test
    void aCrowdOfVisitorsTakesNoFilesFromTheNode() throws Exception {
        Launch launch = Launch.on(data).under("bash", "-c", "ulimit -n 512; exec \"$@\"", "with-few-files");
        try (RunningServer server = launch.startReady()) {
            Client http = server.client();
            assertEquals(
                    256, http.get("/v1/info").json().at("/limits/connections").asInt());
            server.awaitError("takes 256 connections instead of http.connections=10000");
            List<Socket> visitors = new ArrayList<>();
            try {
                for (int i = 0; i < VISITORS; i++) {
                    visitors.add(visit(http.base()));
                }
                for (String id : List.of("a", "b", "c")) {
                    assertEquals(201, open(http, id).status());
                }
            } finally {
                for (Socket visitor : visitors) {
                    visitor.close();
                }
            }
            assertTrue(server.isAlive(), server::stderr);
        }
    }

    private static Got open(Client http, String id) {
        return http.put("/v1/accounts/" + id, "{\"currency\":\"USD\"}");
    }

    private static Socket visit(URI node) throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(THEIR_ADDRESS, 0));
        socket.connect(new InetSocketAddress(node.getHost(), node.getPort()));
        return socket;
    }
}
