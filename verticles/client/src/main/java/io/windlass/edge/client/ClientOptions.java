package io.windlass.edge.client;

import io.vertx.core.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of a client.
 *
 * @param nodes the binary protocol addresses of one or more nodes; any node can serve all requests
 * @param key the API key, empty without one
 * @param agent the program and its version, for the node's log
 * @param waitBudget the timeout of a request, including retries
 * @param waitingMax the maximum number of pending transfers, batches and calls
 * @param tls empty for connections without TLS
 */
public record ClientOptions(
        List<SocketAddress> nodes, String key, String agent, Duration waitBudget, int waitingMax, Optional<Tls> tls) {
    private static final Duration BUDGET = Duration.ofSeconds(10);
    private static final Duration GREETING = Duration.ofSeconds(1);
    private static final int WAITING_MAX = 65_536;

    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if {@code waitBudget} is below 1 ms or {@code waitingMax} is
     *     below 1
     */
    public ClientOptions {
        nodes = List.copyOf(nodes);
        if (waitBudget.toMillis() < 1 || waitingMax < 1) {
            throw new IllegalArgumentException("waitBudget must be at least 1 ms and waitingMax at least 1, not "
                    + waitBudget
                    + " and "
                    + waitingMax);
        }
    }

    /** Options without TLS. */
    public ClientOptions(List<SocketAddress> nodes, String key, String agent, Duration waitBudget, int waitingMax) {
        this(nodes, key, agent, waitBudget, waitingMax, Optional.empty());
    }

    /**
     * The settings of TLS. A node's certificate must be valid for the host by which it is reached.
     *
     * @param authorities a PEM file with the certificates to trust; empty for those of the JVM
     */
    public record Tls(Optional<Path> authorities) {}

    /**
     * The defaults for one node: no API key, a timeout of 10 s, and up to 65,536 pending requests.
     */
    public static ClientOptions at(String host, int port) {
        List<SocketAddress> nodes = List.of(SocketAddress.inetSocketAddress(port, host));
        return new ClientOptions(nodes, "", "windlass-java", BUDGET, WAITING_MAX);
    }

    /** Returns a copy with an additional node to fail over to. */
    public ClientOptions withNode(String host, int port) {
        Stream<SocketAddress> more = Stream.of(SocketAddress.inetSocketAddress(port, host));
        List<SocketAddress> all = Stream.concat(nodes.stream(), more).toList();
        return new ClientOptions(all, key, agent, waitBudget, waitingMax, tls);
    }

    /** Returns a copy with an API key. */
    public ClientOptions withKey(String newKey) {
        return new ClientOptions(nodes, newKey, agent, waitBudget, waitingMax, tls);
    }

    /** Returns a copy with another agent name for the node's log. */
    public ClientOptions withAgent(String newAgent) {
        return new ClientOptions(nodes, key, newAgent, waitBudget, waitingMax, tls);
    }

    /** Returns a copy with another request timeout. */
    public ClientOptions withWaitBudget(Duration newBudget) {
        return new ClientOptions(nodes, key, agent, newBudget, waitingMax, tls);
    }

    /** Returns a copy with another limit on pending requests. */
    public ClientOptions withWaitingMax(int newMax) {
        return new ClientOptions(nodes, key, agent, waitBudget, newMax, tls);
    }

    /** Returns a copy that connects with TLS and trusts the authorities of the JVM. */
    public ClientOptions withTls() {
        return new ClientOptions(nodes, key, agent, waitBudget, waitingMax, Optional.of(new Tls(Optional.empty())));
    }

    /** Returns a copy that connects with TLS and trusts the certificates of a PEM file. */
    public ClientOptions withTls(Path authorities) {
        return new ClientOptions(
                nodes, key, agent, waitBudget, waitingMax, Optional.of(new Tls(Optional.of(authorities))));
    }

    /**
     * The connect and handshake timeout: the whole wait budget for a single node, otherwise at most
     * a second.
     */
    Duration patience() {
        boolean isAlone = nodes.size() == 1;
        return isAlone || waitBudget.compareTo(GREETING) < 0 ? waitBudget : GREETING;
    }

    /** Omits the API key, which is a secret. */
    @Override
    public String toString() {
        return "ClientOptions[" + nodes + ", " + agent + "]";
    }
}
