package io.windlass.edge.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.windlass.base.client.Await;
import io.windlass.edge.cluster.PeerCalls;
import io.windlass.edge.disk.FileView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerFilesTest {
    private static final byte[] REQUEST = new FileRequest(FileRequest.CLOSE, "", 0, 0, 0).encode();

    /** A network whose calls come back to this node. */
    private static final class Loopback implements PeerCalls {
        private Server server;

        @Override
        public boolean isReachable(String node) {
            return true;
        }

        @Override
        public void call(String node, List<byte[]> request, Duration timeout, Consumer<Optional<byte[]>> onAnswer) {
            server.serve(node, request.get(0), answer -> onAnswer.accept(Optional.of(answer)));
        }

        @Override
        public void serve(Server newServer) {
            server = newServer;
        }
    }

    @Test
    void requestsBeyondTheLimitFailWhileTheThreadIsHeld(@TempDir Path data) throws IOException {
        Loopback network = new Loopback();
        PeerFiles files = new PeerFiles(network, List.of("b"), new FileView(data), new FileView(data));
        files.start();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        AtomicInteger answered = new AtomicInteger();
        AtomicInteger refused = new AtomicInteger();
        Thread caller = Thread.currentThread();
        try {
            // The first answer that the thread gives holds it.
            for (int sent = 0; sent < 2 * PeerFiles.WAITING_MAX && refused.get() == 0; sent++) {
                network.call("b", List.of(REQUEST), answer -> {
                    if (answer.orElseThrow()[0] == FileRequest.FAILED) {
                        refused.incrementAndGet();
                    } else if (!Thread.currentThread().equals(caller)) {
                        gate.join();
                        answered.incrementAndGet();
                    }
                });
            }
            assertEquals(1, refused.get());

            gate.complete(null);
            Await.until(() -> answered.get() >= PeerFiles.WAITING_MAX);
            assertEquals(FileRequest.DONE, files.call("b", REQUEST, PeerCalls.TIMEOUT)[0]);
        } finally {
            gate.complete(null);
            files.stop();
        }
    }
}
