package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** The server as this build has packaged it. */
public final class Program {
    private static final String TARGET = findTarget();
    private static final List<String> OPTIONS = findOptions();

    private Program() {}

    /** The directory below {@code server} that this build writes to. */
    public static String target() {
        return TARGET;
    }

    /** The options that make a JVM load the server, if it is started in the project's root. */
    static List<String> options() {
        return OPTIONS;
    }

    private static String findTarget() {
        URI classes = URI.create(Program.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString());
        return Path.of(classes).getParent().getFileName().toString();
    }

    /** Gets the options from the scripts, so that tests run exactly what the scripts run. */
    private static List<String> findOptions() {
        String script = "set -euo pipefail; source scripts/common.sh; archive_classes \"$0\" \"$1\";"
                + " program_options \"$0\" \"$1\"";
        try {
            Process process = new ProcessBuilder("bash", "-c", script, System.getProperty("java.home"), TARGET)
                    .directory(Project.root().toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            List<String> options = process.inputReader().lines().toList();
            assertEquals(0, process.onExit().join().exitValue(), "server is not packaged");
            return options;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
