package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node under the conditions of a container. */
class ContainerIT {
    @TempDir
    private Path directory;

    @Tag("release")
    @Tag("packages")
    @Test
    void aNodeWaitsUntilItsOwnNameResolves() throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
        String options = "JDK_JAVA_OPTIONS=-Dvertx.disableDnsResolver=true -Djdk.net.hosts.file=";
        Launch launch = Launch.on(directory.resolve("data"))
                .withVariable(options + hosts)
                .with("systems=wallet")
                .with("peers.nodes=1=late.test:" + Launch.freePort());
        try (RunningServer node = launch.start()) {
            node.awaitError("waiting for the name late.test");
            Files.writeString(hosts, "127.0.0.1 localhost late.test\n");
            node.awaitReady().client().get("/health/ready").expect(200);
        }
    }

    @Test
    void aNodeExitsWhenItsHeapRunsOut() throws IOException {
        String options = "JDK_JAVA_OPTIONS=@conf/jvm-node.options -XX:+UseSerialGC -Xms6m -Xmx6m";
        try (RunningServer node = Launch.on(directory).withVariable(options).start()) {
            assertEquals(3, node.awaitExit(), node::stderr);
            assertTrue(node.stderr().contains("OutOfMemoryError"), node::stderr);
        }
    }

    @Test
    void aNodeListensBesideItsNameAndIsNotReadyWithoutItsPeer() throws IOException {
        int port = Launch.freePort();
        int http = Launch.freePort();
        Launch launch = Launch.on(directory)
                .with("systems=wallet")
                .with("http.port=" + http)
                .with("peers.listen=127.0.0.1:" + port)
                .with("peers.nodes=1=one.invalid:7100,2=127.0.0.1:" + Launch.freePort());
        try (RunningServer node = launch.start()) {
            Await.untilAsserted(() ->
                    assertDoesNotThrow(() -> new Socket(InetAddress.getLoopbackAddress(), port).close(), node::stderr));
            VerbRun status = VerbRun.of("status", "--json", "--target", "127.0.0.1:" + http);
            assertFalse(status.refused(3, "is not ready").json().getBoolean("ready"));
        }
    }
}
