package io.windlass.perf.bench.load;

import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.windlass.edge.client.ClientOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The node under test: one that the benchmark starts, or an existing one that it leaves running.
 */
public final class Subject implements AutoCloseable {
    private final Scratch scratch;
    private final Optional<OwnProcess> own;
    private final String host;
    private final int port;
    private final List<Integer> ports;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Subject(Scratch scratch, Optional<OwnProcess> own, String addresses) {
        this.scratch = scratch;
        this.own = own;
        this.host = addresses.replaceFirst(":\\d+(,.*)?$", "");
        this.ports = Stream.of(addresses.split(",", -1))
                .map(one -> Integer.valueOf(one.substring(one.lastIndexOf(':') + 1)))
                .toList();
        this.port = ports.get(0);
    }

    /**
     * The node at {@code host:port}, or a new one if the text is empty. Further nodes after commas
     * get no requests, and count in {@link #cpuSeconds}.
     */
    public static Subject at(String target, String... settings) {
        if (target.isEmpty()) {
            return own(directory -> OwnProcess.node(directory, List.of(), settings));
        }
        if (!target.matches("[^,]+:\\d{1,5}(,[^,]+:\\d{1,5})*")) {
            throw new BenchException("--target is " + target + ", it has to be host:port");
        }
        return new Subject(Scratch.make(), Optional.empty(), target);
    }

    /** Starts a node that logs its safepoints in {@link #directory}. */
    public static Subject ofPauses() {
        return own(directory -> OwnProcess.node(directory, SafepointLog.options(directory)));
    }

    /** Starts an {@link EmptyServer} in place of a node. */
    public static Subject ofEmptyServer() {
        String main = EmptyServer.class.getName();
        return own(path -> OwnProcess.start(path.resolve("empty.log"), List.of(), main, List.of()));
    }

    private static Subject own(Function<Path, OwnProcess> start) {
        Scratch scratch = Scratch.make();
        try {
            OwnProcess server = start.apply(scratch.path());
            return new Subject(scratch, Optional.of(server), "127.0.0.1:" + server.port());
        } catch (BenchException e) {
            scratch.close();
            throw e;
        }
    }

    /** The newest sequence number of a node with a single money partition. */
    public long sequence() {
        if (money().getInteger("partitions") != 1) {
            throw new BenchException("the node must have one partition of money");
        }
        String position = new JsonObject(get("/v1/audit/digest?partition=1")).getString("position");
        return Long.parseLong(position.substring(position.indexOf(':') + 1));
    }

    /** The address of a node that was already running; empty if the benchmark has started it. */
    Optional<String> target() {
        return own.isPresent() ? Optional.empty() : Optional.of(host + ":" + port);
    }

    public SocketAddress address() {
        return SocketAddress.inetSocketAddress(port, host);
    }

    /** The settings for its binary port. */
    public ClientOptions binary() {
        int binaryPort = info().getInteger("binary_port", 0);
        if (binaryPort == 0) {
            throw new BenchException("the node does not speak the binary protocol");
        }
        return ClientOptions.at(host, binaryPort);
    }

    /** The directory for timing the disk; next to the data if the benchmark started the node. */
    public Path directory() {
        return scratch.path();
    }

    /** CPU seconds the nodes have used; nothing if one is not on this machine. */
    public Optional<Double> cpuSeconds() {
        Optional<Double> sum = Optional.of(0.0);
        for (int one : ports) {
            sum = sum.flatMap(so -> process(one, Processes::cpuSeconds).map(more -> so + more));
        }
        return sum;
    }

    /** The memory of the node's tables, in bytes. */
    public long tableBytes() {
        return info().getJsonObject("usage").getLong("table_bytes");
    }

    /** Adds the node's memory use and its limit. */
    public void addMemoryTo(Figures figures) {
        JsonObject info = info();
        figures.number("table_bytes", info.getJsonObject("usage").getLong("table_bytes"))
                .number("table_bytes_max", info.getJsonObject("limits").getLong("table_bytes"))
                .text(
                        "resident_max_bytes",
                        process(port, Processes::residentMaxBytes)
                                .map(Object::toString)
                                .orElse("unknown"));
    }

    /** The money group from {@code GET /v1/info}. */
    public JsonObject money() {
        return info().getJsonArray("groups").getJsonObject(0);
    }

    /** The sum of all series of a meter. */
    public double meter(String name) {
        return series(name).sum();
    }

    /** The largest series of a meter. */
    public double meterMax(String name) {
        return series(name).max().orElseThrow(() -> new BenchException("the node does not tell " + name));
    }

    /** Counts the log lines that contain {@code text}, if the benchmark started the node. */
    public long logged(String text) {
        return own.stream()
                .flatMap(node -> node.log().lines())
                .filter(l -> l.contains(text))
                .count();
    }

    @Override
    public void close() {
        own.ifPresent(OwnProcess::close);
        scratch.close();
    }

    private DoubleStream series(String name) {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))));
    }

    private JsonObject info() {
        return new JsonObject(get("/v1/info"));
    }

    private <T> Optional<T> process(int at, LongFunction<T> question) {
        OptionalLong pid = own.isPresent() ? OptionalLong.of(own.get().pid()) : Processes.listeningOn(at);
        return pid.isPresent() ? Optional.of(question.apply(pid.getAsLong())) : Optional.empty();
    }

    /** The body of the answer to a GET. */
    public String get(String path) {
        return send(request(path).GET()).body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + host + ":" + port + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new BenchException("nothing answers plain HTTP at " + host + ":" + port + ": " + e, e);
        } catch (InterruptedException e) {
            throw new BenchException("interrupted", e);
        }
    }
}
