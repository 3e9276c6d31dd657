package io.windlass.server.it.harness;

import io.windlass.base.client.Await;
import io.windlass.server.LocalNode;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A node of a test, in this JVM or in a process: its log, its address and its end. */
public final class RunningServer implements AutoCloseable {
    static final int PATIENCE_SECONDS = 180;

    private final long startNanos = System.nanoTime();
    private final Host host;

    /** The place where a node runs. */
    interface Host {
        /** Completes when the node is ready, and fails if it ends before. */
        CompletableFuture<URI> address();

        List<String> log();

        boolean isAlive();

        /** Stops the node cleanly, and returns its exit code. */
        int terminate();

        /** Ends the node in the quickest way. */
        void close();
    }

    private record ThisJvm(LocalNode node, CompletableFuture<URI> address) implements Host {
        @Override
        public List<String> log() {
            return node.log();
        }

        @Override
        public boolean isAlive() {
            return node.isAlive();
        }

        /** Throws where a process would exit with another code than 0. */
        @Override
        public int terminate() {
            node.close();
            return 0;
        }

        @Override
        public void close() {
            node.close();
        }
    }

    public RunningServer(Process process) {
        this.host = new NodeProcess(process);
    }

    RunningServer(LocalNode node) {
        this.host = new ThisJvm(node, node.address());
    }

    /** Waits until the node serves; fails with its log if it ends instead. */
    public RunningServer awaitReady() {
        try {
            host.address().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            return this;
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            close();
            throw new AssertionError("the server did not become ready:\n" + stderr(), e);
        }
    }

    /** A new client of this node. */
    public Client client() {
        return new Client(host.address().join());
    }

    /** Nanoseconds since it was started. */
    public long ageNanos() {
        return System.nanoTime() - startNanos;
    }

    /** The id of its process. */
    public long pid() {
        return process().pid();
    }

    public boolean isReady() {
        return host.address().isDone();
    }

    public boolean isAlive() {
        return host.isAlive();
    }

    /** SIGKILL; returns when the process is gone. */
    public void kill() {
        process().close();
    }

    /** Stops it as SIGTERM does; returns the exit code. */
    public int terminate() {
        return host.terminate();
    }

    /** Waits for the process to exit by itself; returns the exit code. */
    public int awaitExit() {
        return process().awaitExit();
    }

    /** All of its log so far, which a process writes to standard error. */
    public String stderr() {
        return String.join("\n", host.log());
    }

    /** The newest line of a process's standard error. */
    public String lastLine() {
        List<String> lines = process().log();
        return lines.isEmpty() ? "" : lines.get(lines.size() - 1);
    }

    /** Waits until the log has a line with this text, or the node has ended. */
    public void awaitError(String text) {
        Await.until(() -> !isAlive() || stderr().contains(text));
    }

    /** Kills a process, and stops a node in this JVM cleanly. */
    @Override
    public void close() {
        host.close();
    }

    private NodeProcess process() {
        if (host instanceof NodeProcess process) {
            return process;
        }
        throw new AssertionError("this node runs in the JVM of the test: start it with asProcess()");
    }
}
