package io.windlass.server.it.wallet;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.ManualPages;
import io.windlass.server.it.harness.Packaged;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.ShortLived;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the Java programs of README and manual against a real server, in a separate project with the
 * manual's dependency.
 */
@Tag("client")
@Tag("full")
class ManualClientIT {
    private static final Pattern PROGRAM = Pattern.compile("```java\n(.*?class (\\w+) .*?)```", Pattern.DOTALL);
    private static final Pattern DEPENDENCY = Pattern.compile("```xml\n(<dependency>.*?)```", Pattern.DOTALL);
    private static final String ADDRESS = "\"localhost\", 7070";
    private static final String COPY = "org.apache.maven.plugins:maven-dependency-plugin:%s:copy-dependencies"
            .formatted(System.getProperty("dependency-plugin.version"));
    private static final int LIBRARIES_MAX = 22;

    @TempDir
    private Path directory;

    @Test
    void theProgramsMoveMoney() throws Exception {
        String page = ManualPages.read("java-client");
        Matcher dependency = DEPENDENCY.matcher(page);
        assertTrue(dependency.find(), "where is the dependency?");
        Path libraries = libraries(dependency.group(1));
        String quickStart = ManualPages.read("quick-start");
        try (RunningServer server = Launch.on(directory.resolve("data")).startReady()) {
            Client http = server.client();
            String port = http.get("/v1/info").expect(200).at("/binary_port");
            // given a program that opens accounts, and one that needs them
            String first = run(libraries, page, port);
            String second = run(libraries, quickStart, port);
            // then both have paid
            assertTrue(first.endsWith("rank 1\nalice has 25.00"), first);
            assertTrue(second.endsWith("alice has 5000 cents"), second);
            http.get("/v1/accounts/alice").expect(200).has("/posted", "50.00");
        }
    }

    private String run(Path libraries, String page, String port) throws Exception {
        Matcher program = PROGRAM.matcher(page);
        assertTrue(program.find(), "where is the program?");
        assertTrue(program.group(1).contains(ADDRESS), "it connects to " + ADDRESS);
        Path source = directory.resolve(program.group(2) + ".java");
        Files.writeString(source, program.group(1).replace(ADDRESS, "\"127.0.0.1\", " + port));
        List<String> arguments = List.of("-cp", libraries + "/*", source.toString());
        return Packaged.run(new ProcessBuilder(ShortLived.jdk("java", arguments)));
    }

    /** Has Maven find the client and what it needs; nothing is kept outside the directory. */
    private Path libraries(String dependency) throws Exception {
        String tar = Packaged.in(directory).node().toString();
        Packaged.run(new ProcessBuilder("tar", "xf", tar, "-C", directory.toString()));
        Path node = Path.of(tar.replaceFirst("[.]tar$", ""));
        Files.writeString(directory.resolve("pom.xml"), """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>shop</groupId>
                  <artifactId>shop</artifactId>
                  <version>1</version>
                  <repositories>
                    <repository><id>windlass</id><url>%s</url></repository>
                  </repositories>
                  <dependencies>%s</dependencies>
                </project>
                """.formatted(
                        node.resolve("maven").toUri(), dependency));
        Files.writeString(directory.resolve("settings.xml"), """
                <settings><mirrors><mirror>
                  <id>libraries-of-this-build</id><mirrorOf>central</mirrorOf><url>%s</url>
                </mirror></mirrors></settings>
                """.formatted(
                        Path.of(System.getProperty("localRepository")).toUri()));
        ProcessBuilder maven = new ProcessBuilder("mvn", "-B", "-q", "-s", "settings.xml", COPY);
        maven.command().add("-Dmaven.repo.local=" + directory.resolve("repository"));
        maven.command().add("-DoutputDirectory=lib");
        ShortLived.applyToScripts(maven.environment());
        Packaged.run(maven.directory(directory.toFile()));
        Path libraries = directory.resolve("lib");
        String[] names = libraries.toFile().list();
        assertTrue(names.length < LIBRARIES_MAX, () -> "the client brings " + names.length + " libraries");
        for (String name : names) {
            assertTrue(Files.exists(node.resolve("lib", name)), "the server has another version than " + name);
        }
        return libraries;
    }
}
