package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A node in a process of its own, whose output is read as it comes. */
final class NodeProcess implements RunningServer.Host {
    private static final String READY = "ready ";

    private final Process process;
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final CompletableFuture<URI> address = new CompletableFuture<>();
    private final Thread errorReader;

    NodeProcess(Process process) {
        this.process = process;
        // A test that fails in the middle leaves no process behind.
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        this.errorReader = reader("stderr", process.getErrorStream(), errors::add);
        reader("stdout", process.getInputStream(), this::takeOutput);
    }

    @Override
    public CompletableFuture<URI> address() {
        return address;
    }

    @Override
    public List<String> log() {
        return List.copyOf(errors);
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public int terminate() {
        process.toHandle().destroy();
        return awaitExit();
    }

    /** SIGKILL; returns when the process is gone. */
    @Override
    public void close() {
        process.toHandle().destroyForcibly();
        awaitExit();
        WallClock.release(pid());
    }

    long pid() {
        return process.pid();
    }

    int awaitExit() {
        try {
            assertTrue(
                    process.waitFor(RunningServer.PATIENCE_SECONDS, TimeUnit.SECONDS),
                    () -> "the server does not end:\n" + String.join("\n", errors));
            errorReader.join();
            return process.exitValue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void takeOutput(String line) {
        if (line.startsWith(READY)) {
            address.complete(URI.create(line.substring(READY.length())));
        }
    }

    private Thread reader(String name, InputStream stream, Consumer<String> taker) {
        Thread thread = new Thread(() -> readAll(stream, taker), name + "-of-" + process.pid());
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void readAll(InputStream stream, Consumer<String> taker) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            lines.lines().forEach(taker);
        } catch (IOException | UncheckedIOException e) {
            taker.accept("the stream broke: " + e);
        }
        // The end of either stream is the end of the process.
        address.completeExceptionally(new IOException("the server has ended"));
    }
}
