package io.windlass.edge.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.handler.ssl.SslProvider;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServerOptions;
import io.windlass.base.client.Await;
import io.windlass.edge.overload.Shed;
import io.windlass.edge.overload.TaskLimit;
import io.windlass.edge.overload.WorkQueue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@EnumSource(names = {"JDK", "OPENSSL"})
class AdmittedHandshakeTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final int HANDSHAKE_RECORD = 22;

    @Parameter
    private SslProvider provider;

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<Void> busy = new CompletableFuture<>();
    private TestCertificate certificate;
    private TaskLimit unfinished = new TaskLimit(100);
    private WorkQueue queue;
    private int port;

    @AfterEach
    void stop() {
        busy.complete(null);
        vertx.close().await();
    }

    @Test
    void aClientThatCannotBeServedInTimeIsClosedWithoutAByteAndALaterOneIsServed() throws Exception {
        start(Duration.ofMillis(200));
        queue.proceed(busy::join);

        try (Socket early = sayHello()) {
            assertEquals(-1, early.getInputStream().read());
        }
        assertFalse(certificate.isShownAt(port));

        busy.complete(null);
        Await.until(() -> certificate.isShownAt(port));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void aClientThatStopsInItsHandshakeHoldsNoThread(String protocol) throws Exception {
        start(LONG);

        try (Socket stalled = sayHello()) {
            assertEquals(HANDSHAKE_RECORD, stalled.getInputStream().read());
            try (SSLSocket next = certificate.connect(port, protocol)) {
                next.getOutputStream().write(7);
                assertEquals(7, next.getInputStream().read());
            }
        }
    }

    @Test
    void aClientThatGoesOnSendingWhileItWaitsIsClosed() throws Exception {
        start(LONG);
        queue.proceed(busy::join);

        try (Socket flooding = sayHello()) {
            assertThrows(IOException.class, () -> {
                for (int megabytes = 0; megabytes < 200; megabytes++) {
                    flooding.getOutputStream().write(new byte[1 << 20]);
                }
            });
        }

        busy.complete(null);
        assertTrue(certificate.isShownAt(port));
    }

    @Test
    void onlySoManyHandshakesAreUnfinished() throws Exception {
        unfinished = new TaskLimit(1);
        start(LONG);

        try (Socket stalled = sayHello()) {
            assertEquals(HANDSHAKE_RECORD, stalled.getInputStream().read());
            assertFalse(certificate.isShownAt(port));
        }
        Await.until(() -> certificate.isShownAt(port));
    }

    private void start(Duration patience) throws Exception {
        certificate = TestCertificate.make(directory, "node").write(Instant.EPOCH);
        queue = new WorkQueue("handshakes", 1, patience, Shed.HANDSHAKES);
        NetServerOptions options = new NetServerOptions().setSslHandshakeTimeout(LONG.toSeconds());
        certificate.files().secure(options);
        port = vertx.createNetServer(
                        options.setSslEngineOptions(AdmittedHandshake.options(queue, unfinished, provider)))
                .connectHandler(socket -> socket.handler(socket::write))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    /** Connects, and sends the first message of a handshake. */
    private Socket sayHello() throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.getOutputStream().write(Arrays.copyOf(hello.array(), hello.position()));
        return socket;
    }
}
