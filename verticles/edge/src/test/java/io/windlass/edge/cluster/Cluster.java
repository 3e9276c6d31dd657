package io.windlass.edge.cluster;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.windlass.base.client.Await;
import io.windlass.base.client.FreePort;
import io.windlass.edge.listener.Address;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Networks of several nodes on this machine, each with a Vert.x and meters of its own. */
final class Cluster implements AutoCloseable {

    private final Map<String, Address> nodes = new HashMap<>();
    private final Map<String, Node> running = new HashMap<>();

    /** A node that runs. */
    record Node(Vertx vertx, PeerNetwork network, SimpleMeterRegistry registry) {
        /** The number of pings that another node has answered. */
        long pings(String other) {
            return registry.get("windlass.peer.roundtrip")
                    .tag("node", other)
                    .timer()
                    .count();
        }

        double meter(String name, String other) {
            return registry.get("windlass.peer." + name)
                    .tag("node", other)
                    .functionCounter()
                    .count();
        }
    }

    /** Nodes of these names, which do not run. */
    Cluster(String... names) {
        for (String name : names) {
            nodes.put(name, new Address("127.0.0.1", FreePort.next()));
        }
    }

    /** As the node's settings would say. */
    PeerSettings settings(String name) {
        return new PeerSettings("test", name, nodes, Optional.empty(), PeerBounds.USUAL);
    }

    /** The settings of a node that lists only {@code names} and tells others its address. */
    static PeerSettings listing(PeerSettings all, String... names) {
        Map<String, Address> some = new HashMap<>(all.nodes());
        some.keySet().retainAll(List.of(names));
        return new PeerSettings(
                all.cluster(), all.node(), some, all.tls(), all.bounds(), Optional.of(some.get(all.node())));
    }

    /** The same with other bounds. */
    static PeerSettings bounded(PeerSettings all, PeerBounds bounds) {
        return new PeerSettings(all.cluster(), all.node(), all.nodes(), all.tls(), bounds);
    }

    PeerNetwork start(String name) {
        return start(name, same -> same);
    }

    /** Starts a node whose settings differ. */
    PeerNetwork start(String name, UnaryOperator<PeerSettings> change) {
        Vertx vertx = Vertx.vertx();
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        PeerNetwork network = new PeerNetwork(vertx, change.apply(settings(name)), registry);
        running.put(name, new Node(vertx, network, registry));
        network.start().await();
        return network;
    }

    Node node(String name) {
        return running.get(name);
    }

    /** The connection that one node has opened to another one. */
    Outgoing connection(String from, String to) {
        return node(from).network().connection(to).orElseThrow();
    }

    int port(String name) {
        return nodes.get(name).port();
    }

    /** Ends a node as if its process had ended. */
    void kill(String name) {
        running.remove(name).vertx().close().await();
    }

    /** Waits until these nodes have a connection to each other, both ways. */
    void awaitConnected(String... names) {
        for (String from : names) {
            for (String to : names) {
                Await.until(() -> from.equals(to) || node(from).network().isReachable(to));
            }
        }
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::kill);
    }
}
