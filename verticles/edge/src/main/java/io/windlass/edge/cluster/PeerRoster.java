package io.windlass.edge.cluster;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.windlass.edge.listener.Address;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other nodes that this one connects to: those of its settings, those of the placement, and
 * guests. A guest is a node that neither names, and is a peer while its connection lasts: a new
 * node before the placement has it, or a removed one that has yet to hear so.
 *
 * <p>Guests need a placement on one side. Without one, every peer would become a voter of every
 * partition, and a restart would forget it.
 *
 * <p>Changed on the network's loop, read on any thread.
 */
final class PeerRoster {
    private static final Logger LOG = LoggerFactory.getLogger(PeerRoster.class);
    private static final double NANOS_PER_SECOND = 1e9;
    private static final Pattern NAME = Pattern.compile(PeerSettings.NAME);

    private final Vertx vertx;
    private final PeerSettings settings;
    private final OwnData own;
    private final MeterRegistry registry;
    private final Map<String, Peer> peers = new ConcurrentHashMap<>();
    private final List<String> names = new CopyOnWriteArrayList<>();
    private volatile Map<String, Address> placed = Map.of();
    private Optional<NetClient> client = Optional.empty();

    PeerRoster(Vertx vertx, PeerSettings settings, OwnData own, MeterRegistry registry) {
        this.vertx = vertx;
        this.settings = settings;
        this.own = own;
        this.registry = registry;
        settings.nodes().keySet().stream()
                .filter(name -> !name.equals(settings.node()))
                .sorted()
                .forEach(name -> add(name, settings.nodes().get(name)));
    }

    /** A live view, by name. */
    Map<String, Peer> peers() {
        return Collections.unmodifiableMap(peers);
    }

    /** A live view. */
    List<String> names() {
        return Collections.unmodifiableList(names);
    }

    /** Notes the nodes of the placement, for the next {@link #turn}. Any thread. */
    void place(Map<String, Address> nodes) {
        placed = Map.copyOf(nodes);
        own.placed();
    }

    void start(NetClient netClient) {
        client = Optional.of(netClient);
        peers.values().forEach(peer -> peer.start(netClient));
    }

    void stop() {
        client = Optional.empty();
        peers.values().forEach(Peer::stop);
    }

    /** The reason why the sender of a hello is refused; empty if it is accepted. */
    Optional<String> refusal(PeerHello hello) {
        Peer known = peers.get(hello.from());
        if (hello.format() < PeerHello.FORMAT_MIN) {
            // Such a node accepts the connection of this one, which must not be used either.
            Optional.ofNullable(known).ifPresent(peer -> peer.heard(hello));
            return Optional.of("node " + hello.from() + " runs a release before 0.5.0: upgrade all nodes to 0.5.0"
                    + " and POST /v1/cluster/format first, or stop all nodes and start them on the new release");
        }
        return (known == null ? refusalOfGuest(hello) : refusalOfTwin(known, hello))
                .or(() -> (known == null ? own.fits(hello.data()) : known.hasData(hello.data()))
                        ? Optional.empty()
                        : Optional.of("has data of another cluster"))
                .map(why -> "node " + hello.from() + " " + why);
    }

    /** The reason why the holder of a certificate is not taken for the sender of a hello. */
    Optional<String> refusalOfName(PeerHello hello, X509Certificate shown) {
        String name = hello.from();
        Peer known = peers.get(name);
        if (known != null) {
            return known.refusal(shown).map(why -> "node " + name + " " + why);
        }
        // A newcomer chooses its address itself. To a node without data, the unknown callers are the members.
        Optional<String> host = hello.caller()
                .filter(any -> own.cluster().isEmpty())
                .map(caller -> caller.address().host());
        return settings.names() == NameCheck.WARN || NameCheck.names(shown, name, host)
                ? Optional.empty()
                : Optional.of("node " + name + " " + NameCheck.complaint(shown, name));
    }

    /** The peer that has sent an accepted hello. */
    Peer admit(PeerHello hello) {
        String name = hello.from();
        if (!settings.nodes().containsKey(name)) {
            hello.caller().ifPresent(caller -> learn(name, caller.address()));
        }
        return peers.get(name);
    }

    /**
     * Follows the placement.
     *
     * @param calling the nodes with a connection to this one, which have told their own addresses
     */
    void turn(Set<String> calling) {
        Map<String, Address> wanted = placed;
        wanted.forEach((name, address) -> {
            if (!settings.nodes().containsKey(name) && !calling.contains(name)) {
                learn(name, address);
            }
        });
        for (String name : names) {
            if (!settings.nodes().containsKey(name) && !wanted.containsKey(name) && !calling.contains(name)) {
                forget(name);
            }
        }
    }

    private Optional<String> refusalOfGuest(PeerHello hello) {
        boolean isPlaced = hello.caller()
                .filter(caller -> own.isPlaced() || caller.isPlaced())
                .isPresent();
        if (!isPlaced
                || settings.advertised().isEmpty()
                || !NAME.matcher(hello.from()).matches()) {
            return Optional.of("is not a configured peer");
        }
        return peers.size() + 1 < PeerSettings.NODES_MAX
                ? Optional.empty()
                : Optional.of("would be one more than " + PeerSettings.NODES_MAX + " nodes");
    }

    /** A second node with the name of a running one must not take its place. */
    private Optional<String> refusalOfTwin(Peer known, PeerHello hello) {
        Address at = known.address();
        return hello.caller()
                .filter(caller -> !settings.nodes().containsKey(known.name()))
                .filter(caller ->
                        !caller.address().equals(at) && known.connection().isPresent())
                .map(caller -> "runs at " + at.withPort(at.port()) + ": choose another node.id");
    }

    private void learn(String name, Address address) {
        if (peers.containsKey(name)) {
            peers.get(name).address(address);
        } else {
            LOG.info("node {} at {} is a peer", name, address.withPort(address.port()));
            add(name, address);
        }
    }

    private void add(String name, Address address) {
        Peer peer = new Peer(name, address, settings, new PeerMeters(registry, name), vertx, own);
        Gauge.builder("windlass.clock.offset.seconds", () -> secondsAhead(peer))
                .description("How far the clock of another node is ahead of this one's")
                .tag("node", name)
                .register(registry);
        Gauge.builder("windlass.peer.connected", () -> peer.connection().isPresent() ? 1 : 0)
                .description("Whether this node has a connection to another one")
                .tag("node", name)
                .register(registry);
        peers.put(name, peer);
        names.add(name);
        client.ifPresent(peer::start);
    }

    private void forget(String name) {
        LOG.info("node {} has ceased to be a peer", name);
        names.remove(name);
        peers.remove(name).stop();
        registry.getMeters().stream()
                .filter(meter -> name.equals(meter.getId().getTag("node")))
                .filter(meter -> meter.getId().getName().matches("windlass\\.(peer|clock)\\..*"))
                .forEach(registry::remove);
    }

    private static double secondsAhead(Peer peer) {
        return peer.aheadNanos().map(nanos -> nanos / NANOS_PER_SECOND).orElse(Double.NaN);
    }
}
