package io.windlass.server.it.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.Packaged;
import io.windlass.server.it.harness.Program;
import io.windlass.server.it.harness.Project;
import io.windlass.server.process.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Installs the tars, and the Debian package in a Debian of its own that boots systemd. */
@Tag("release")
@Tag("packages")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class InstallIT {
    private static final Path CHECKS = Project.root().resolve("server/src/test/package");

    @TempDir
    private Path directory;

    @Test
    void thePackagesOfThisBuildServe() throws Exception {
        run("env", "BUILT_TARGET=" + Program.target(), Project.root().resolve("scripts/package"), "out");
        install(BuildInfo.OWN.toString());
    }

    @Test
    void thePackagesOfACloneServeWithoutIt() throws Exception {
        run("git", "clone", "-q", "--depth=1", "file://" + Project.root(), "clone");
        String commit = run("git", "-C", "clone", "rev-parse", "--short=8", "HEAD");
        run("env", "-u", "BUILT_TARGET", "clone/scripts/package", "out");
        run("rm", "-rf", "clone");
        install("(commit " + commit + ")");
    }

    private void install(String version) throws Exception {
        String java = System.getProperty("java.home");
        assertUsed(unpackAndUse("plain", ".tar", java), version, Path.of(java).toRealPath());
        assertUsed(unpackAndUse("whole", ".tar.gz", "/none"), version, directory.resolve("whole/runtime"));
        assertTheSbomListsEveryLibrary(directory.resolve("plain"));

        assumeTrue(run("id", "-u").equals("0"), "a Debian of its own needs root");
        assertUsed(run(CHECKS.resolve("one-host")), version, Path.of("/usr/lib/windlass/runtime"));
    }

    private String unpackAndUse(String place, String ending, String javaHome) throws Exception {
        Files.createDirectory(directory.resolve(place));
        run("tar", "-xf", packaged(ending), "--strip-components=1", "-C", place);
        return run("env", "JAVA_HOME=" + javaHome, CHECKS.resolve("use"), directory.resolve(place + "/bin/windlass"));
    }

    private static void assertUsed(String printed, String version, Path runtime) {
        for (String text : List.of(version, "java=" + runtime, "\nalice,USD,customer,", "snapshots_different=0")) {
            assertTrue(printed.contains(text), () -> text + " is not in " + printed);
        }
        assertEquals(
                8,
                printed.lines().filter(line -> line.matches("\\w+ +loaded .*")).count(),
                printed);
    }

    private static void assertTheSbomListsEveryLibrary(Path node) throws IOException {
        JsonNode parts = new ObjectMapper()
                .readTree(node.resolve("sbom.cdx.json").toFile())
                .path("components");
        String notices = Files.readString(node.resolve("THIRD-PARTY.txt"));
        try (Stream<Path> files = Files.list(node.resolve("lib"))) {
            for (String jar : files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("(?!windlass).*\\.jar"))
                    .toList()) {
                JsonNode part = parts.valueStream()
                        .filter(one -> jar.startsWith(one.path("name").asText()
                                + "-"
                                + one.path("version").asText()))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(jar + " is not in the SBOM"));
                assertTrue(part.path("licenses").size() > 0, () -> jar + " has no licence");
                assertTrue(notices.contains(":" + part.path("name").asText() + ":"), jar);
            }
        }
    }

    private Path packaged(String ending) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("out"))) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private String run(Object... command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(Stream.of(command).map(String::valueOf).toList());
        builder.environment()
                .putAll(Map.of("WINDLASS_HTTP_PORT", Integer.toString(Launch.freePort()), "WINDLASS_BINARY_PORT", "0"));
        return Packaged.run(builder.directory(directory.toFile()));
    }
}
