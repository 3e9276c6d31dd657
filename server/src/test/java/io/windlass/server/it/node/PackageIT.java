package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Bodies;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Packaged;
import io.windlass.server.it.harness.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tar of {@code scripts/package} runs a node outside the project, wherever it is unpacked. */
@Tag("release")
@Tag("packages")
class PackageIT {
    /** Nothing that a person's shell has: no HOME, and what Kubernetes adds. */
    private static final Map<String, String> VARIABLES = Map.of(
            "PATH", "/usr/bin:/bin",
            "LC_ALL", "POSIX",
            "JAVA_TOOL_OPTIONS", "-Duser.language=ar",
            "WINDLASS_PORT", "tcp://10.0.0.1:8080",
            "WINDLASS_SERVICE_HOST", "10.0.0.1",
            "WINDLASS_DATA_DIR", "data");

    /** A JRE has these and more, but no compiler and no tools. */
    private static final String MODULES = "java.se,jdk.management,jdk.unsupported";

    @TempDir
    private Path directory;

    /** Makes a Java runtime without what only a JDK has. */
    private void makeRuntime() {
        int code = ToolProvider.findFirst("jlink")
                .orElseThrow()
                .run(
                        System.out,
                        System.err,
                        "--add-modules",
                        MODULES,
                        "--output",
                        directory.resolve("jre").toString());
        assertEquals(0, code, "jlink");
    }

    @Test
    void aNodeRunsFromAFolderWithSpacesAndAccentsAndBySymbolicLink() throws Exception {
        Path script = unpack(Files.createDirectory(directory.resolve("les données")));
        makeRuntime();
        Path link = Files.createSymbolicLink(directory.resolve("windlass"), script);
        try (RunningServer first = start(link, "groups.money.partitions=2")) {
            first.awaitReady();
            assertEquals("[::1]", first.client().base().getHost());
            first.client().put("/v1/accounts/bank", Bodies.account("external")).expect(201);
            assertTrue(Files.isDirectory(directory.resolve("data")), "not where it was called");
            assertFalse(first.stderr().matches("(?s).*[٠-٩].*"), first::stderr);
            importAndDemo(link, first.client());
            assertEquals(0, first.terminate());
        }
        String balances = run(link, "replay", "--to", Instant.now().toString());
        assertTrue(balances.matches("(?s).*\\ncarol,[^\\n]*,2.50,.*"), balances);
        try (RunningServer again = start(link, "groups.money.partitions=3")) {
            again.awaitReady();
            again.client().get("/v1/accounts/bank").expect(200);
            String ignored = "groups.money.partitions=3 is ignored: the group began with 2 partitions";
            assertTrue(again.stderr().contains(ignored), again::stderr);
        }
        try (RunningServer lost = start(link, "data.dir=windlass/data")) {
            assertEquals(1, lost.awaitExit());
            String place = directory.resolve("windlass/data").toString();
            String trouble = "windlass: cannot write to the data directory " + place + " (";
            assertTrue(lost.lastLine().startsWith(trouble), lost::stderr);
        }
    }

    private void importAndDemo(Path script, Client http) throws Exception {
        String target = http.base().getAuthority();
        Files.writeString(directory.resolve("in.journal"), "2026-01-31 rent\n  alice  7.50 USD\n  bank\n");
        Files.writeString(directory.resolve("in.csv"), "from;to;amount;currency;id\nalice;carol;2,50;USD;t-1\n");

        run(script, "import", "--target", target, "in.journal");
        run(script, "demo", "--target", target, "in.csv");

        http.get("/v1/accounts/alice/balance").expect(200).has("/posted", "5.00");
        assertTrue(run(script, "import", "--help").contains("Usage: windlass import"));
    }

    private String run(Path script, String... arguments) throws Exception {
        return Packaged.run(installed(script, List.of(arguments)));
    }

    private ProcessBuilder installed(Path script, List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder(script.toString());
        builder.command().addAll(arguments);
        builder.directory(directory.toFile()).environment().clear();
        builder.environment().putAll(VARIABLES);
        builder.environment().put("JAVA_HOME", directory.resolve("jre").toString());
        return builder;
    }

    /** The start script. */
    private static Path unpack(Path target) throws Exception {
        Path tar = Packaged.in(target).node();
        Packaged.run(new ProcessBuilder("tar", "-xf", tar.toString(), "-C", target.toString()));
        return Path.of(tar.toString().replaceFirst("\\.tar$", "")).resolve("bin/windlass");
    }

    private RunningServer start(Path script, String setting) throws IOException {
        ProcessBuilder builder = installed(script, List.of());
        for (String one : List.of("http.host=::1", "http.port=0", "binary.port=0", setting)) {
            builder.command().addAll(List.of("--set", one));
        }
        return new RunningServer(builder.start());
    }
}
