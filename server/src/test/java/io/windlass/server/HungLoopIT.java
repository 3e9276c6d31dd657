package io.windlass.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class HungLoopIT {
    @TempDir
    private Path directory;

    @Test
    void aLeaderWhoseLoopHangsStaysConnectedAndHandsOver() throws IOException {
        try (PlacedNodes nodes = new PlacedNodes(directory, 3, "systems=wallet", "peers.timeout.millis=2500")) {
            List.of(1, 2, 3).forEach(nodes::client);
            nodes.client(1)
                    .put("/v1/accounts/before", Bodies.account("customer"))
                    .expect(201);
            int hung = Await.until(() -> leader(nodes.client(1)), leader -> leader > 0);
            Client other = nodes.client(hung % 3 + 1);
            CompletableFuture<Void> end = new CompletableFuture<>();

            nodes.node(hung).hang(end);
            try {
                Await.until(() -> leader(other), leader -> leader > 0 && leader != hung);
                other.put("/v1/accounts/meanwhile", Bodies.account("customer")).expect(201);
            } finally {
                end.complete(null);
            }

            String log = String.join("\n", nodes.node(hung).log());
            assertTrue(log.contains("hands over the lead, because its event loop hangs"), log);
            nodes.client(hung).get("/v1/accounts/meanwhile").expect(200);
        }
    }

    private static int leader(Client node) {
        return node.get("/v1/info")
                .expect(200)
                .json()
                .at("/partitions/0/leader")
                .asInt();
    }
}
