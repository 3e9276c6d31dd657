package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * The output of {@code scripts/package}.
 *
 * @param node the tar
 * @param maven the Maven repository with the Java client
 */
public record Packaged(Path node, Path maven) {

    /** Packages the program of this build. */
    public static Packaged in(Path directory) throws Exception {
        String script = Project.root().resolve("scripts/package").toString();
        ProcessBuilder builder = new ProcessBuilder(script, "--only", "tar,client", "--no-sbom", directory.toString());
        builder.environment().put("BUILT_TARGET", Program.target());
        List<String> printed = run(builder).lines().toList();
        return new Packaged(Path.of(printed.get(0)), Path.of(printed.get(1)));
    }

    /** Runs a program, which must succeed, and returns its output. */
    public static String run(ProcessBuilder builder) throws Exception {
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), () -> builder.command() + " failed:\n" + output);
        return output.strip();
    }
}
