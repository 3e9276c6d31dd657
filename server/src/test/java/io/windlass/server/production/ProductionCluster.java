package io.windlass.server.production;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.edge.access.KeySecret;
import io.windlass.server.config.Systems;
import io.windlass.server.it.harness.Client;
import io.windlass.server.it.harness.Launch;
import io.windlass.server.it.harness.RunningServer;
import io.windlass.server.it.harness.SeenPositions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three nodes as they run in production. Node n has the address 127.0.0.(n + 1) and the same ports
 * as the others. Tenant 0 operates the cluster; tenants 1 and 2 use it. Each node is told that it has four
 * processors, so that it runs several event loops.
 */
public final class ProductionCluster implements AutoCloseable {
    /** The numbers of the nodes. */
    public static final List<Integer> NODES = List.of(1, 2, 3);

    /** The partitions of money. */
    public static final int PARTITIONS = 4;

    /** The tenant of the operator. */
    public static final int OPERATOR = 0;

    private static final int TENANTS = 3;
    private static final Pattern BUG = Pattern.compile("\\tat io\\.windlass|ERROR PartitionWatch");
    private static final String SCOPES = "read+write+score+operate";

    private final int httpPort = FreePort.next();
    private final int binaryPort = FreePort.next();
    private final int peerPort = FreePort.next();
    private final int redisPort = FreePort.next();
    private final int kafkaPort = FreePort.next();
    private final List<KeySecret> keys = Stream.generate(() -> KeySecret.draw(new SecureRandom()))
            .limit(TENANTS)
            .toList();
    private final SeenPositions seen = new SeenPositions();
    private final Authority authority;
    private final HttpClient http;
    private final List<Launch> launches = new ArrayList<>();
    private final Map<Integer, RunningServer> running = new TreeMap<>();

    /** Prepares certificates, keys and settings in {@code directory}; starts nothing. */
    public ProductionCluster(Path directory) throws IOException, GeneralSecurityException {
        this.authority = Authority.create(directory.resolve("tls"));
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(authority.trust())
                .build();
        NODES.forEach(node -> launches.add(launch(node, directory.resolve("node-" + node))));
    }

    private Launch launch(int node, Path data) {
        Path own = authority.sign(host(node), 30);
        String peers = NODES.stream()
                .map(one -> one + "=" + host(one) + ":" + peerPort)
                .collect(Collectors.joining(","));
        String lines = IntStream.range(0, TENANTS)
                .mapToObj(one -> keys.get(one)
                        .key("" + one, SCOPES, Systems.IN_GRANTS)
                        .orElseThrow()
                        .line())
                .collect(Collectors.joining(","));
        return Launch.on(data)
                .withVariable("JDK_JAVA_OPTIONS=-XX:ActiveProcessorCount=4")
                .with("node.id=" + node)
                .with("peers.nodes=" + peers)
                .with("peers.tls.certificate=" + own + ".crt")
                .with("peers.tls.key=" + own + ".key")
                .with("peers.tls.authority=" + authority.certificate())
                .with("http.host=" + host(node))
                .with("http.port=" + httpPort)
                .with("http.keys=" + lines)
                .with("http.tls.certificate=" + own + ".crt")
                .with("http.tls.key=" + own + ".key")
                .with("binary.port=" + binaryPort)
                .with("resp.port=" + redisPort)
                .with("groups.money.partitions=" + PARTITIONS);
    }

    /** Starts all nodes with every port of this build, and waits until they are ready. */
    public void start() throws IOException {
        start(launch -> ofThisBuild(launch));
    }

    /** Like {@link #start()}, with two replicas of each partition, so that one node lacks it. */
    public void startPlaced() throws IOException {
        start(launch -> ofThisBuild(launch).with("peers.replicas=2"));
    }

    private Launch ofThisBuild(Launch launch) {
        return launch.with("queue.port=" + kafkaPort)
                .with("groups.queue.partitions=3")
                .with("outbound.directories=" + authority.certificate().getParent());
    }

    /** Starts all nodes with changed settings or another build, and waits until they are ready. */
    public void start(UnaryOperator<Launch> change) throws IOException {
        seen.clear();
        for (int node : NODES) {
            begin(node, change);
        }
        // The others would wait in vain for a node that has ended, and their output does not say why.
        Await.untilAsserted(() -> assertTrue(
                running.values().stream().anyMatch(server -> server.isReady() || !server.isAlive()),
                running.get(1)::stderr));
        running.values().forEach(server -> assertTrue(server.isAlive(), server::stderr));
        running.values().forEach(RunningServer::awaitReady);
    }

    /** Stops a node cleanly, and starts it with changed settings or another build. */
    public void restart(int node, UnaryOperator<Launch> change) throws IOException {
        stop(node);
        begin(node, change).awaitReady();
    }

    /** Stops a node cleanly. */
    public void stop(int node) {
        RunningServer old = running.get(node);
        assertEquals(0, old.terminate(), old::stderr);
    }

    public void kill(int node) {
        running.get(node).kill();
    }

    /** Starts a node, and does not wait for it. */
    public RunningServer begin(int node, UnaryOperator<Launch> change) throws IOException {
        running.put(node, change.apply(launches.get(node - 1)).start());
        return running.get(node);
    }

    /** Writes new certificates, which end in {@code days}, over those of all nodes. */
    public void renewCertificates(int days) {
        NODES.forEach(node -> authority.sign(host(node), days));
    }

    /** Fails if a node has ended, or has logged a bug or a stopped partition since its start. */
    public void assertSound() {
        running.forEach((node, server) -> {
            assertTrue(server.isAlive(), () -> node + " has ended:\n" + server.stderr());
            assertFalse(BUG.matcher(server.stderr()).find(), server::stderr);
        });
    }

    /** The log of a node since its start. */
    public String log(int node) {
        return running.get(node).stderr();
    }

    /** The IP address of a node. */
    public static String host(int node) {
        return "127.0.0." + (node + 1);
    }

    /** A tenant's client of a node. */
    public Client client(int node, int tenant) {
        return client(node, key(tenant));
    }

    /** A client with a key or a token. */
    public Client client(int node, String credentials) {
        return new Client(address(node), http, credentials).sharing(seen);
    }

    /** A client that has no key. */
    public Client anonymous(int node) {
        return new Client(address(node), http, "");
    }

    /** A tenant's key, which has all scopes. */
    public String key(int tenant) {
        return keys.get(tenant).text();
    }

    /** The HTTPS address of a node. */
    public URI address(int node) {
        return URI.create("https://" + host(node) + ":" + httpPort);
    }

    /** The PEM file that clients must trust. */
    public Path authority() {
        return authority.certificate();
    }

    public int redisPort() {
        return redisPort;
    }

    public int kafkaPort() {
        return kafkaPort;
    }

    @Override
    public void close() {
        running.values().forEach(RunningServer::kill);
    }
}
