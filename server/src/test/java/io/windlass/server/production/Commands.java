package io.windlass.server.production;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Runs the programs that users and operators run. */
public final class Commands {
    private Commands() {}

    /** The path of libfaketime, for {@code LD_PRELOAD}. */
    public static String faketimeLibrary(Path directory) {
        // faketime fails if a killed process with the same pid has left its shared memory behind.
        String clean = "rm -f /dev/shm/faketime_shm_$$ /dev/shm/sem.faketime_sem_$$";
        return run(directory, "sh", "-c", clean + "; exec faketime -m -f +0 printenv LD_PRELOAD");
    }

    /** Runs a program in {@code directory}; fails unless it succeeds, and returns its output. */
    public static String run(Path directory, String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.onExit().join().exitValue(), List.of(command) + ": " + output);
            return output.strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
