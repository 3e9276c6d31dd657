package io.windlass.edge.cluster;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.windlass.edge.listener.Address;
import io.windlass.kernel.format.FormatFeature;
import io.windlass.kernel.ports.ClockOffsets;
import io.windlass.kernel.ports.ReplicaLink;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;

/**
 * The connections of this node to all others.
 *
 * <pre>
 *   node a                                node b
 *     Peer b --Outgoing==HELLO, MESSAGE, REQUEST==> Incoming
 *               ^========WELCOME, ANSWER=======
 *     Incoming <==================== Outgoing-- Peer a
 * </pre>
 *
 * <p>Each node opens one connection to every peer and reconnects when it breaks. Small answers take it too.
 * All connections
 * and their callbacks run on one event loop of the given Vert.x; the methods of this class may be
 * called on any thread.
 */
public final class PeerNetwork implements PeerCalls {

    private final Vertx vertx;
    private final String node;
    private final int timeoutMillis;
    private final MessageDispatcher arrivals = new MessageDispatcher();
    private final Map<String, Peer> peers;
    private final PeerRoster roster;
    private final OwnData data = new OwnData();
    private final PeerVerticle verticle;
    private volatile Optional<String> deployed = Optional.empty();

    /** Creates the network without starting it, and registers its meters in {@code registry}. */
    public PeerNetwork(Vertx vertx, PeerSettings settings, MeterRegistry registry) {
        this.vertx = vertx;
        this.node = settings.node();
        this.timeoutMillis = settings.bounds().timeoutMillis();
        this.roster = new PeerRoster(vertx, settings, data, registry);
        this.peers = roster.peers();
        this.verticle = new PeerVerticle(settings, roster, arrivals);
    }

    /** The names of the other nodes: a live view, since a placed cluster gains and loses nodes. */
    public List<String> others() {
        return roster.names();
    }

    /**
     * Connects to the nodes of a placement too, and admits further ones from now on. The address in
     * the settings wins.
     */
    public void place(Map<String, Address> nodes) {
        roster.place(nodes);
    }

    /** Starts listening and connecting; completes with the bound port. Call only once. */
    public Future<Integer> start() {
        return start(UnaryOperator.identity());
    }

    /** The same on the event loop that {@code host} chooses. */
    public Future<Integer> start(UnaryOperator<Deployable> host) {
        return vertx.deployVerticle(host.apply(verticle)).map(id -> {
            deployed = Optional.of(id);
            return verticle.port();
        });
    }

    /** Closes all connections permanently; pending calls complete with an empty answer. */
    public Future<Void> stop() {
        return deployed.map(vertx::undeploy).orElse(Future.succeededFuture());
    }

    /** Runs a task on the loop of a started network. What it sends to one peer leaves in one write. */
    public void execute(Runnable task) {
        verticle.execute(task);
    }

    /** Returns a link to the other replicas of {@code partition}. */
    public ReplicaLink link(int partition) {
        return new PartitionLink(partition, this, arrivals);
    }

    /** Returns the calls of a link that has a server of its own. */
    public PeerCalls calls(PeerLink link) {
        return new LinkCalls(this, link.number());
    }

    /**
     * Sets the callback that gets the partition number of each message without a local receiver.
     */
    public void whenUnknown(IntConsumer listener) {
        arrivals.whenUnknown(listener);
    }

    @Override
    public void call(String node, List<byte[]> request, Duration timeout, Consumer<Optional<byte[]>> onAnswer) {
        Optional<Outgoing> connection = connection(node);
        if (connection.isPresent()) {
            connection.get().call(number -> Frame.of(FrameKind.REQUEST, number, request), timeout, onAnswer);
        } else {
            // Asynchronous, or a callback that retries would recurse forever.
            vertx.runOnContext(nothing -> onAnswer.accept(Optional.empty()));
        }
    }

    @Override
    public void serve(Server server) {
        arrivals.serve(server);
    }

    /** Whether the outbound connection to {@code node} has completed its handshake. */
    @Override
    public boolean isReachable(String node) {
        return connection(node).isPresent();
    }

    /**
     * The newest event format that each peer can read, as last reported; 0 for a peer that has not
     * connected since this node started.
     */
    public Map<String, Integer> formats() {
        Map<String, Integer> formats = new TreeMap<>();
        peers.forEach((name, peer) -> formats.put(name, peer.format()));
        return formats;
    }

    @Override
    public int readableFormat() {
        return formats().values().stream().reduce(FormatFeature.NEWEST, Math::min);
    }

    /**
     * Sets the cluster id of this node's data; call at startup and on every change. Nodes with data
     * of different clusters refuse each other; one without data works with all.
     *
     * @param id the id of the cluster, empty for no data
     */
    public void hasData(String id) {
        data.cluster(id);
    }

    /** The cluster id of this node's data; empty for no data. */
    public String ownData() {
        return data.cluster();
    }

    /** The cluster id of each peer's data, as last reported; empty for a peer without data. */
    public Map<String, String> data() {
        Map<String, String> all = new TreeMap<>();
        peers.forEach((name, peer) -> all.put(name, peer.data()));
        return all;
    }

    /** The clock offsets between this node and its connected peers. */
    public ClockOffsets clocks() {
        return ClockSkewLog.offsets(node, peers);
    }

    /** How far the system's clock of each connected peer is ahead of that of this node. */
    public List<Long> clocksAhead() {
        return peers.values().stream()
                .flatMap(peer -> peer.aheadNanos().stream())
                .toList();
    }

    /** Tells the peers where Kafka's clients reach this node. Call before the start. */
    public void advertise(Address broker) {
        data.broker(broker);
    }

    /** The addresses that peers advertise to Kafka's clients, by name. */
    public Map<String, Address> brokers() {
        Map<String, Address> all = new TreeMap<>();
        peers.forEach((name, peer) -> peer.broker().ifPresent(address -> all.put(name, address)));
        return all;
    }

    int timeoutMillis() {
        return timeoutMillis;
    }

    void send(String node, Frame frame) {
        connection(node).ifPresent(open -> open.send(frame));
    }

    /** The connection to {@code node}, once its handshake has succeeded. */
    Optional<Outgoing> connection(String node) {
        Peer peer = peers.get(node);
        return peer == null ? Optional.empty() : peer.connection();
    }
}
