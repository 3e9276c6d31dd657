package io.windlass.perf.bench.load;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Three nodes on this machine, run by {@code scripts/cluster} from the build of {@code
 * scripts/bench}.
 */
public final class LocalCluster implements AutoCloseable {
    private static final int NODES = 3;
    private static final String BASE = "WINDLASS_CLUSTER_HTTP_BASE";
    private static final String USUAL_BASE = "24081";

    private final Path directory;
    private final int base = Integer.parseInt(System.getenv().getOrDefault(BASE, USUAL_BASE));
    private final List<BenchClient> clients =
            IntStream.range(base, base + NODES).mapToObj(BenchClient::local).toList();

    /** Prepares a cluster without starting it; all its files go into {@code directory}. */
    public LocalCluster(Path directory) {
        this.directory = directory;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** Runs {@code scripts/cluster}; throws with its output if it fails. */
    public void run(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder("scripts/cluster");
        builder.command().addAll(List.of(arguments));
        Map<String, String> variables = builder.environment();
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("WINDLASS_CLUSTER_DIR", directory.toString());
        variables.put(BASE, Integer.toString(base));
        variables.put("WINDLASS_CLUSTER_TARGET", "target-run");
        try {
            Process process = builder.redirectErrorStream(true).start();
            byte[] output = process.getInputStream().readAllBytes();
            if (process.onExit().join().exitValue() != 0) {
                throw new BenchException(new String(output, StandardCharsets.UTF_8).strip());
            }
        } catch (IOException e) {
            throw new BenchException("cannot run scripts/cluster", e);
        }
    }

    /** The numbers of all nodes. */
    public List<Integer> nodes() {
        return IntStream.rangeClosed(1, NODES).boxed().toList();
    }

    /**
     * Waits for a node that reports itself as the leader of partition 1. The other nodes may still
     * name a leader that has already handed over.
     */
    public int leader() {
        while (true) {
            for (int node : nodes()) {
                if (leader(node) == node) {
                    return node;
                }
            }
        }
    }

    private int leader(int node) {
        JsonObject info = client(node).get("/v1/info").json();
        return Integer.parseInt(info.getJsonArray("partitions").getJsonObject(0).getString("leader", "0"));
    }

    public BenchClient client(int node) {
        return clients.get(node - 1);
    }

    /** Sends SIGKILL and returns at once, since the outage is timed from this moment. */
    public void kill(int node) {
        try {
            long pid = Long.parseLong(
                    Files.readString(directory.resolve(node + ".pid")).strip());
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        } catch (IOException e) {
            throw new BenchException("node " + node + " was never started", e);
        }
    }

    /** Stops all nodes. */
    @Override
    public void close() {

        for (int node : nodes()) {
            if (Files.exists(directory.resolve(node + ".pid"))) {
                kill(node);
            }
        }
    }
}
