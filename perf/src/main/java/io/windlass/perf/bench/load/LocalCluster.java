package io.windlass.perf.bench.load;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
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
    private final HttpClient client = HttpClient.newHttpClient();

    /** Prepares a cluster without starting it; all its files go into {@code directory}. */
    public LocalCluster(Path directory) {
        this.directory = directory;
        Runtime.getRuntime().addShutdownHook(new Thread(this::killAll));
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

    /** The address of a path on a node, by HTTP. */
    public URI address(int node, String path) {
        return URI.create("http://127.0.0.1:" + (base + node - 1) + path);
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
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(address(node, "/v1/info")).build();
            String body =
                    client.send(request, HttpResponse.BodyHandlers.ofString()).body();
            JsonObject partition =
                    new JsonObject(body).getJsonArray("partitions").getJsonObject(0);
            return Integer.parseInt(partition.getString("leader", "0"));
        } catch (IOException | InterruptedException e) {
            throw new BenchException("node " + node + " does not answer", e);
        }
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
        killAll();
    }

    private void killAll() {
        for (int node : nodes()) {
            if (Files.exists(directory.resolve(node + ".pid"))) {
                kill(node);
            }
        }
    }
}
