package io.windlass.server.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A server in a child process, which is stopped on close or when this JVM exits. */
public record ServerProcess(Process process, URI address) implements AutoCloseable {
    private static final int STOP_SECONDS = 30;
    private static final String READY = "ready ";

    /** The path of this JVM's {@code java} program. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /**
     * Starts a server and waits until it prints {@code ready http://host:port}; empty if it exits
     * first.
     */
    public static Optional<ServerProcess> start(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process.toHandle()::destroy, "stop-node"));
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        String line = lines.readLine();
        while (line != null && !line.startsWith(READY)) {
            line = lines.readLine();
        }
        if (line == null) {
            return Optional.empty();
        }
        // Drain the pipe: the server would block once it is full.
        Thread draining = new Thread(() -> lines.lines().forEach(more -> {}), "node-output");
        draining.setDaemon(true);
        draining.start();
        return Optional.of(new ServerProcess(process, URI.create(line.substring(READY.length()))));
    }

    /** The server's process id. */
    public long pid() {
        return process.pid();
    }

    /** Asks the server to stop and waits; kills it after a timeout or an interrupt. */
    @Override
    public void close() {
        ProcessHandle handle = process.toHandle();
        handle.destroy();
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                handle.destroyForcibly();
                process.waitFor();
            }
        } catch (InterruptedException e) {
            handle.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
