package io.windlass.server.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.windlass.base.client.Await;
import io.windlass.edge.disk.FileDisk;
import io.windlass.edge.node.hosting.SystemClock;
import io.windlass.edge.node.routing.NodeService;
import io.windlass.features.keys.KeysFeature;
import io.windlass.kernel.endpoint.Principal;
import io.windlass.server.config.Systems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditOutboxTest {
    @Test
    void actionsBeyondTheLimitDoNotWaitForABusyDisk(@TempDir Path data) throws IOException {
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        CompletableFuture<Void> gate = new CompletableFuture<>();
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (FileDisk disk = FileDisk.open(data)) {
            KeysFeature keys = new KeysFeature(() -> new KeysFeature.Drawn("i", "t", "h"), Systems.IN_GRANTS);
            // A service that is not open refuses every record.
            AuditOutbox outbox =
                    new AuditOutbox(vertx, new NodeService(vertx, new SystemClock()), keys, disk, registry);
            vertx.createSharedWorkerExecutor("audit", 1).executeBlocking(gate::join, false);
            Principal caller = Principal.unrestricted(Principal.Kind.NODE, Principal.OWNER);

            for (int count = 0; count <= AuditOutbox.FILES_MAX; count++) {
                outbox.record(caller, "POST /v1/cluster/handover", 200, () -> {});
            }

            Counter unrecorded = registry.counter("windlass.audit.unrecorded");
            Await.until(() -> unrecorded.count() > 0);
            assertEquals(1, unrecorded.count());
        } finally {
            // Closing first discards the writes that wait.
            vertx.close().await();
            gate.complete(null);
        }
    }
}
