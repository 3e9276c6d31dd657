package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.server.cli.VerbRun;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Program;
import io.windlass.server.it.harness.Project;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node under the conditions of a container. */
@Tag("full")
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
                .asProcess()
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

    @ParameterizedTest
    @CsvSource({
        "-XX:MaxRAM=512m, 205",
        "-XX:MaxRAM=2g, 819",
        "-XX:MaxRAM=24g, 15483",
        "-XX:MaxRAM=24g -XX:MaxRAMPercentage=12.5, 3072",
        "-XX:MaxRAM=24g -Xmx300m, 300"
    })
    void theHeapFollowsTheMachineUnlessTheUserSetsIt(String options, double mebibytes) throws IOException {
        ProcessBuilder run =
                new ProcessBuilder(Project.root().resolve("scripts/run").toString());
        run.environment().put("BUILT_TARGET", Program.target());
        run.environment().put("JDK_JAVA_OPTIONS", options + " -Xms8m -XX:+PrintFlagsFinal");
        run.command().addAll(List.of("--set", "unknown=1"));

        String output = new String(
                run.redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        Matcher heap = Pattern.compile(" MaxHeapSize += (\\d+)").matcher(output);
        assertTrue(heap.find(), output);
        assertEquals(mebibytes, Double.parseDouble(heap.group(1)) / (1 << 20), mebibytes / 100);
    }
}
