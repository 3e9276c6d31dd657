package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.windlass.base.client.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Makes system calls of a running server fail, with strace. */
public final class Tracer implements AutoCloseable {
    private static final int PATIENCE_SECONDS = 20;

    private final Process process;

    private Tracer(Process process) {
        this.process = process;
    }

    /** Skips the test, with the reason, where processes cannot be traced. */
    public static void assumeHere(Path scratch) throws IOException, InterruptedException {
        assumeTrue(isAllowed(scratch), "strace may not trace here or is missing, so no disk can be made to fail");
    }

    /** Whether processes can be traced here. */
    public static boolean isAllowed(Path scratch) throws InterruptedException {
        Path output = scratch.resolve("strace.probe");
        try {
            Process probe = new ProcessBuilder("strace", "-f", "-e", "trace=fdatasync", "true")
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            return probe.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS) && probe.exitValue() == 0;
        } catch (IOException missing) {
            return false;
        }
    }

    /** Makes these system calls of the process fail with EIO, from the time that it returns. */
    public static Tracer failing(String calls, long pid, Path scratch) throws IOException {
        return injecting(calls, "error=EIO", pid, scratch);
    }

    /**
     * Injects a fault into these system calls of the process, from the time that it returns.
     *
     * @param what the fault in strace's syntax, for example {@code error=EIO}
     */
    public static Tracer injecting(String calls, String what, long pid, Path scratch) throws IOException {
        Path output = scratch.resolve("strace.output");
        Process process = new ProcessBuilder(
                        "strace",
                        "-f",
                        "-p",
                        Long.toString(pid),
                        "-e",
                        "trace=" + calls,
                        "-e",
                        "inject=" + calls + ":" + what)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        Await.until(() -> {
            assertTrue(process.isAlive(), () -> "strace ended, see " + output);
            return Files.readString(output).contains(" attached");
        });
        return new Tracer(process);
    }

    public boolean isAttached() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.destroy();
    }
}
