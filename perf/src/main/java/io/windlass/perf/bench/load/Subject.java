package io.windlass.perf.bench.load;

import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.windlass.edge.client.ClientOptions;
import io.windlass.server.nodeapi.NodeApi;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The node under test: one that the benchmark starts, or an existing one that it leaves running.
 */
public final class Subject implements AutoCloseable {
    private final Scratch scratch;
    private final Optional<OwnProcess> own;
    private final List<SocketAddress> nodes;
    private final TargetCredentials credentials;
    private final List<BenchClient> clients;

    private Subject(
            Supplier<Scratch> scratch, Optional<OwnProcess> own, String addresses, TargetCredentials credentials) {
        this.own = own;
        this.nodes = Stream.of(addresses.split(",", -1)).map(Subject::parse).toList();
        this.credentials = credentials;
        this.clients = nodes.stream().map(credentials::client).toList();
        // Last, so that a wrong option leaves no directory behind.
        this.scratch = scratch.get();
    }

    /** The nodes at {@code host:port,...}, or a new one if the text is empty. */
    public static Subject at(String target, String... settings) {
        return target.isEmpty() ? start(settings) : running(target, new TargetCredentials());
    }

    /** Starts a node with an empty directory. */
    public static Subject start(String... settings) {
        return own(directory -> OwnProcess.node(directory, List.of(), settings));
    }

    /** Starts a node in a directory that outlives it. */
    public static Subject startIn(Path directory, String... settings) {
        return own(scratch -> OwnProcess.node(directory, List.of(), settings));
    }

    /** All nodes count in {@link #costs} and {@link #meters}. */
    static Subject running(String target, TargetCredentials credentials) {
        return new Subject(Scratch::make, Optional.empty(), target, credentials);
    }

    private static SocketAddress parse(String node) {
        if (!node.matches("[^/]+:\\d{1,5}")) {
            throw new BenchException("--target is " + node + ", it has to be host:port");
        }
        int colon = node.lastIndexOf(':');
        return SocketAddress.inetSocketAddress(Integer.parseInt(node.substring(colon + 1)), node.substring(0, colon));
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
            return new Subject(
                    () -> scratch, Optional.of(server), "127.0.0.1:" + server.port(), new TargetCredentials());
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

    /** The sorted addresses of nodes that were already running; empty if the benchmark has started one. */
    Optional<String> target() {
        return own.isPresent()
                ? Optional.empty()
                : Optional.of(
                        nodes.stream().map(Object::toString).sorted().toList().toString());
    }

    public SocketAddress address() {
        return nodes.get(0);
    }

    public List<SocketAddress> addresses() {
        return nodes;
    }

    TargetCredentials credentials() {
        return credentials;
    }

    /** The tenant of the key, on which the partitions of its accounts depend. */
    int tenant() {
        return credentials.hasKey()
                ? new JsonObject(get("/v1/whoami")).getLong("tenant").intValue()
                : 0;
    }

    /** The settings for its binary port. */
    public ClientOptions binary() {
        int binaryPort = info().getInteger("binary_port", 0);
        if (binaryPort == 0) {
            throw new BenchException("the node does not speak the binary protocol");
        }
        return credentials.binaryOptions(address().host(), binaryPort);
    }

    /** The directory for timing the disk; next to the data if the benchmark started the node. */
    public Path directory() {
        return scratch.path();
    }

    /** CPU seconds the nodes have used; nothing if one is not on this machine. */
    public Optional<Double> cpuSeconds() {
        return Optional.of(costs()).filter(all -> !all.nodes().isEmpty()).map(NodeCosts::seconds);
    }

    NodeCosts costs() {
        List<NodeCost> found = nodes.stream()
                .flatMap(one -> process(one, Processes::cost).stream())
                .toList();
        return new NodeCosts(found.size() == nodes.size() ? found : List.of());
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
                        process(address(), Processes::residentMaxBytes)
                                .map(Object::toString)
                                .orElse("unknown"));
    }

    /** The money group from {@code GET /v1/info}. */
    public JsonObject money() {
        return info().getJsonArray("groups").getJsonObject(0);
    }

    /** The sum of all series of a meter. */
    public double meter(String name) {
        return meters().applyAsDouble(name);
    }

    /** Reads the meters of all nodes once; the result gives the sum of the series of a name. */
    ToDoubleFunction<String> meters() {
        List<String> lines = scrape();
        return name -> series(lines, name).sum();
    }

    /** The largest series of a meter. */
    public double meterMax(String name) {
        return series(scrape(), name).max().orElseThrow(() -> new BenchException("the node does not tell " + name));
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

    private List<String> scrape() {
        return clients.stream()
                .flatMap(node -> node.get("/metrics").body().toString().lines())
                .toList();
    }

    private static DoubleStream series(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))));
    }

    private JsonObject info() {
        NodeApi.Response answer = clients.get(0).get("/v1/info");
        if (answer.status() != 200) {
            throw new BenchException("the node refuses GET /v1/info: " + answer.body());
        }
        return answer.json();
    }

    private <T> Optional<T> process(SocketAddress at, LongFunction<T> question) {
        OptionalLong pid = own.isPresent() ? OptionalLong.of(own.get().pid()) : Processes.listeningOn(at);
        return pid.isPresent() ? Optional.of(question.apply(pid.getAsLong())) : Optional.empty();
    }

    /** The body of the answer to a GET. */
    public String get(String path) {
        return clients.get(0).get(path).body().toString();
    }

    /** Repeats a request until the node accepts it. */
    public void send(String method, String path, String json) {
        BenchClient.untilAccepted(clients.subList(0, 1), method, path, json);
    }

    /** The process of a node that the benchmark has started. */
    public OwnProcess ownProcess() {
        return own.orElseThrow();
    }
}
