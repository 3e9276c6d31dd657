package io.windlass.server.it.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.windlass.base.client.Await;
import io.windlass.base.client.PortBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Three nodes on this machine, run by {@code scripts/cluster}, which does not build them. */
public final class Cluster implements AutoCloseable {
    private static final int NODES = 3;

    private static final int SCRIPT_SECONDS = 400;
    private static final Pattern LEADS = Pattern.compile(" 1 +leading ");

    private final Path directory;
    private final Map<String, String> settings = new HashMap<>();
    private final SeenPositions seen = new SeenPositions();
    private final PortBlock ports = PortBlock.take();
    private final int base = ports.first();

    /** Prepares a cluster without starting it; all its files go into {@code directory}. */
    public Cluster(Path directory) {
        this.directory = directory;
        settings.put(LeaderTimeout.VARIABLE, LeaderTimeout.MILLIS);
    }

    /** Sets a variable of the environment, for the script and the nodes that it starts. */
    public void set(String variable, String value) {
        settings.put(variable, value);
    }

    /** Leaves the nodes their own leader timeout, for a test of fail-over or for a release without the setting. */
    public void useDefaultLeaderTimeout() {
        settings.remove(LeaderTimeout.VARIABLE);
    }

    /** Runs the script; fails unless it succeeds, and returns what it printed. */
    public String run(String... arguments) throws IOException {
        return run(0, arguments);
    }

    /** Runs the script; fails unless it ends with this code, and returns what it printed. */
    public String run(int exit, String... arguments) throws IOException {
        if (List.of(arguments).equals(List.of("stop"))) {
            seen.clear();
        }
        ProcessBuilder builder = new ProcessBuilder();
        // The script waits for as long as the nodes live, even if they never become ready.
        builder.command().addAll(List.of("timeout", Integer.toString(SCRIPT_SECONDS)));
        builder.command().add(Project.root().resolve("scripts/cluster").toString());
        builder.command().addAll(List.of(arguments));
        environment(builder.environment());
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exit, process.onExit().join().exitValue(), output);
        return output;
    }

    /** Sets the variables that point the script to this cluster. */
    void environment(Map<String, String> variables) {
        variables.keySet().removeIf(name -> name.startsWith("WINDLASS_"));
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("WINDLASS_CLUSTER_DIR", directory.toString());
        variables.put("WINDLASS_CLUSTER_HTTP_BASE", Integer.toString(base));
        variables.put("WINDLASS_CLUSTER_TARGET", Program.target());
        variables.putAll(settings);
        ShortLived.applyToScripts(variables);
    }

    /** The numbers of all nodes. */
    public List<Integer> nodes() {
        return IntStream.rangeClosed(1, NODES).boxed().toList();
    }

    /** The data directory of a node. */
    public Path data(int node) {
        return directory.resolve(Integer.toString(node));
    }

    /** The process id of a node, even after it has exited. */
    public long pid(int node) throws IOException {
        return Long.parseLong(Files.readString(directory.resolve(node + ".pid")).strip());
    }

    /** Waits until a node reports itself as the leader of partition 1; returns its number. */
    public int leader() throws IOException {
        String status =
                Await.until(() -> run("status"), text -> LEADS.matcher(text).find());
        return Character.digit(
                status.lines()
                        .filter(LEADS.asPredicate())
                        .findFirst()
                        .orElseThrow()
                        .charAt(0),
                10);
    }

    /** Waits until {@code node} knows a leader of a partition; during a handover it knows none. */
    public int leader(int node, int partition) {
        return Await.until(() -> knownLeader(node, partition), leader -> leader > 0);
    }

    private int knownLeader(int node, int partition) {
        for (JsonNode one : client(node).get("/v1/info").expect(200).json().path("partitions")) {
            if (one.path("partition").asInt() == partition) {
                return one.path("leader").asInt();
            }
        }
        return 0;
    }

    /** Whether a node's process is alive, and its id has not been reused by another process. */
    public boolean isRunning(int node) throws IOException {
        Path arguments = Path.of("/proc/" + pid(node) + "/cmdline");
        return Files.exists(arguments) && Files.readString(arguments).contains("=" + data(node));
    }

    /**
     * The HTTP port of the first node; those of the others follow. Binary ports are 100 higher and
     * cluster ports 200 higher; a test may use the ports from 400 higher on.
     */
    public int base() {
        return base;
    }

    /** A client for a node, which has seen what the others have; node numbers begin with 1. */
    public Client client(int node) {
        return new Client(URI.create("http://127.0.0.1:" + (base + node - 1))).sharing(seen);
    }

    /** Kills all running nodes directly, without the script. */
    public void killAll() {
        seen.clear();
        for (int node = 1; Files.exists(directory.resolve(node + ".pid")); node++) {
            try {
                if (isRunning(node)) {
                    ProcessHandle.of(pid(node)).ifPresent(ProcessHandle::destroyForcibly);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Gives the ports back without stopping anything, as for a cluster that never started. */
    void releasePorts() {
        ports.close();
    }

    /** Leaves no process behind, whatever the test has done to them. */
    @Override
    public void close() throws IOException {
        try (ports) {
            run("stop");
        }
    }
}
