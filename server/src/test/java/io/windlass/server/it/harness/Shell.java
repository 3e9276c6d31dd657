package io.windlass.server.it.harness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs the commands of a document as a reader would.
 *
 * @param directory the working directory
 * @param errors the file that receives their standard error
 * @param environment changes the variables inherited from this process
 */
public record Shell(Path directory, Path errors, Consumer<Map<String, String>> environment) {

    /** Creates a shell in the project's directory. */
    public Shell(Path errors, Consumer<Map<String, String>> environment) {
        this(Project.root(), errors, environment);
    }

    /**
     * The result of a command, with its standard output.
     *
     * @param code the exit code
     */
    public record Printed(int code, String output) {}

    public Printed run(String command) throws IOException, InterruptedException {
        Process process = prepare(command).redirectError(errors.toFile()).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Printed(process.waitFor(), output);
    }

    /** Whether there is a curl that knows {@code --json}: 7.82 and newer. */
    boolean hasCurl() throws InterruptedException {
        try {
            return run("curl --help all").output().contains("--json");
        } catch (IOException noBash) {
            return false;
        }
    }

    /** Prepares a command without starting it. */
    ProcessBuilder prepare(String command) {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", command);
        environment.accept(builder.environment());
        return builder.directory(directory.toFile());
    }

    /** The standard error of the latest command. */
    String errorText() {
        try {
            return Files.readString(errors);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
