package io.windlass.server.config;

import io.windlass.edge.cluster.NameCheck;
import io.windlass.edge.cluster.PeerBounds;
import io.windlass.edge.cluster.PeerSettings;
import io.windlass.edge.cluster.PeerTls;
import io.windlass.edge.external.hazelcast.DirectorySettings;
import io.windlass.edge.listener.Address;
import io.windlass.edge.listener.TlsFiles;
import io.windlass.kernel.placement.Placement;
import io.windlass.kernel.placement.PlacementSettings;
import io.windlass.server.process.BuildInfo;
import io.windlass.server.settings.Setting;
import io.windlass.server.settings.Settings;
import io.windlass.server.settings.SettingsException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of a cluster's nodes.
 *
 * @param node this node's name
 * @param cluster the name of the cluster
 * @param nodes the peer addresses of all nodes, including this one; empty on a standalone node
 * @param listen the address to listen on, in place of this node's in {@code nodes}
 * @param tls the mutual TLS settings; if empty, every client of the port is trusted
 * @param timeoutMillis the leader timeout
 * @param directoryPort the port of the leader directory; 0 disables it
 * @param directoryHost the host that it listens on, in place of that of the peer port
 * @param placement the zone of this node and the number of replicas
 */
public record PeerConfig(
        String node,
        String cluster,
        Map<String, Address> nodes,
        Optional<Address> listen,
        Optional<PeerTls> tls,
        int timeoutMillis,
        int directoryPort,
        Optional<String> directoryHost,
        PlacementSettings placement) {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConfig.class);

    /** With more replicas every write waits for more disks, and a majority is not safer. */
    private static final int REPLICAS_MAX = 7;

    private static final int NODES_MAX = PeerSettings.NODES_MAX;

    private static final int TIMEOUT_MILLIS_MIN = 300;
    private static final int TIMEOUT_MILLIS_MAX = 30_000;
    private static final int RATE_MIN = 1 << 16;

    private static final int PORT_MAX = 65_535;
    private static final String NAME_FORM = "letters, digits, '.', '_' and '-'";
    private static final Pattern HOST = Pattern.compile("\\[[0-9a-fA-F:.]+]|[^:\\[\\]]+");
    private static final Pattern NODE = Pattern.compile("(" + PeerSettings.NAME + ")=(" + HOST + "):([0-9]{1,5})");

    /** The settings of a node without data. */
    public static PeerConfig of(Settings settings) {
        return of(settings, List.of(), false);
    }

    static PeerConfig of(Settings settings, List<Integer> switchedOff, boolean hasUnnamedPeers) {
        String node = settings.matching(Setting.NODE_ID, PeerSettings.NAME, NAME_FORM);
        Map<String, Address> nodes = new LinkedHashMap<>();
        // A template lists the first nodes and then its own, which may be one of them.
        settings.list(Setting.PEERS_NODES).stream().distinct().forEach(line -> add(line, nodes));
        if (nodes.size() > NODES_MAX) {
            throw new SettingsException("peers.nodes has more than " + NODES_MAX + " nodes");
        }
        if (!nodes.isEmpty() && !nodes.containsKey(node)) {
            throw new SettingsException("peers.nodes does not have this node: its node.id is " + node);
        }
        return new PeerConfig(
                node,
                settings.text(Setting.PEERS_NAME),
                nodes,
                listen(settings, nodes.get(node)),
                tls(settings, hasUnnamedPeers),
                settings.number(Setting.PEERS_TIMEOUT_MILLIS, TIMEOUT_MILLIS_MIN, TIMEOUT_MILLIS_MAX),
                settings.number(Setting.DIRECTORY_PORT, 0, PORT_MAX),
                directoryHost(settings),
                placement(settings, node, nodes, switchedOff));
    }

    private static PlacementSettings placement(
            Settings settings, String node, Map<String, Address> nodes, List<Integer> switchedOff) {
        int replicas = settings.number(Setting.PEERS_REPLICAS, 0, REPLICAS_MAX);
        if (replicas == 0 && nodes.size() > REPLICAS_MAX) {
            throw new SettingsException(
                    "peers.nodes has more than " + REPLICAS_MAX + " nodes: set peers.replicas, for example to 3");
        }
        String zone = settings.matching(Setting.NODE_ZONE, "|" + PeerSettings.NAME, NAME_FORM);
        return new PlacementSettings(
                node,
                zone,
                nodes.isEmpty()
                        ? ""
                        : nodes.get(node).host() + ":" + nodes.get(node).port(),
                BuildInfo.OWN.version(),
                nodes.isEmpty() ? List.of(node) : List.copyOf(nodes.keySet()),
                nodes.isEmpty() ? 0 : replicas,
                settings.number(Setting.PEERS_REBALANCE_BYTES, RATE_MIN, Integer.MAX_VALUE),
                switchedOff);
    }

    /** The names of all nodes, this one among them. */
    public List<String> names() {
        return nodes.isEmpty() ? List.of(node) : List.copyOf(nodes.keySet());
    }

    /** The peer addresses of the nodes in the settings and in a placement; the settings win. */
    public Map<String, Address> nodes(Placement placed) {
        Map<String, Address> all = new LinkedHashMap<>(nodes);
        for (String name : placed.nodes().keySet()) {
            String address = placed.nodes().get(name).address();
            int colon = address.lastIndexOf(':');
            if (placed.has(name)) {
                all.putIfAbsent(
                        name, new Address(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
            }
        }
        return all;
    }

    /**
     * The peer network settings; empty on a standalone node.
     *
     * @param partitions the partition counts. They become part of the cluster name, so that nodes
     *     that would route ids differently refuse each other
     */
    public Optional<PeerSettings> network(String partitions) {
        String common = cluster + " (partitions: " + partitions + ")";
        Map<String, Address> bound = new LinkedHashMap<>(nodes);
        listen.ifPresent(own -> bound.put(node, own));
        // A node that lists only itself starts no replication of samples or repair of segments.
        Optional<Address> advertised = Optional.ofNullable(nodes.get(node)).filter(own -> nodes.size() > 1);
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(new PeerSettings(
                        common, node, bound, tls, PeerBounds.USUAL.withTimeout(timeoutMillis), advertised));
    }

    /** The members of the directory of leaders; empty if this node has none. */
    public Optional<DirectorySettings> directory() {
        if (tls.isPresent() && directoryPort != 0 && directoryHost.isEmpty()) {
            LOG.warn("directory.port stays closed, because it cannot authenticate nodes as peers.tls does: set"
                    + " directory.listen to this node's address in a network that only the nodes reach");
            return Optional.empty();
        }
        Map<String, Address> members = alike(directoryPort, Placement.NONE);
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(new DirectorySettings(
                        cluster,
                        node,
                        members,
                        directoryHost.or(this::listenHost).orElseThrow()));
    }

    /**
     * Derives each node's address for the protocol that this node serves on {@code port}, assuming
     * the same offset from the peer port on every node. Empty on a standalone node, or if {@code
     * port} is 0.
     */
    public Map<String, Address> alike(int port, Placement placed) {
        Map<String, Address> places = new LinkedHashMap<>();
        if (!nodes.isEmpty() && port != 0) {
            int distance = port - nodes.get(node).port();
            nodes(placed).forEach((name, at) -> {
                int there = at.port() + distance;
                if (there > 0 && there <= PORT_MAX) {
                    places.put(name, new Address(at.host(), there));
                }
            });
        }
        return places;
    }

    /** The host that this node listens on for its peers; empty on a standalone node. */
    public Optional<String> listenHost() {
        return listen.or(() -> Optional.ofNullable(nodes.get(node))).map(Address::host);
    }

    private static Optional<Address> listen(Settings settings, Address own) {
        String text = settings.text(Setting.PEERS_LISTEN);
        if (text.isEmpty() || own == null) {
            return Optional.empty();
        }
        Matcher parts = Pattern.compile("(" + HOST + ")(?::([1-9][0-9]{0,4}))?").matcher(text);
        int port = !parts.matches() ? 0 : parts.group(2) == null ? own.port() : Integer.parseInt(parts.group(2));
        if (port == 0 || port > PORT_MAX) {
            throw new SettingsException(
                    "peers.listen is " + text + ", it has to be host or host:port, such as 0.0.0.0 or [::]");
        }
        return Optional.of(new Address(parts.group(1).replaceAll("[\\[\\]]", ""), port));
    }

    /** A wildcard, which has only zeros, names no interface. */
    private static Optional<String> directoryHost(Settings settings) {
        String host = settings.matching(
                Setting.DIRECTORY_LISTEN,
                "|(?![\\[\\]0.:]+$)(" + HOST + ")",
                "the address of one interface, without a port");
        return Optional.of(host.replaceAll("[\\[\\]]", "")).filter(named -> !named.isEmpty());
    }

    private static Optional<PeerTls> tls(Settings settings, boolean hasUnnamedPeers) {
        String word =
                settings.matching(Setting.PEERS_TLS_NAMES, "auto|all|newcomers|warn", "auto, all, newcomers or warn");
        NameCheck usual = hasUnnamedPeers ? NameCheck.WARN : NameCheck.NEWCOMERS;
        NameCheck names = word.equals("auto") ? usual : NameCheck.valueOf(word.toUpperCase(Locale.ROOT));
        String certificate = settings.text(Setting.PEERS_TLS_CERTIFICATE);
        String key = settings.text(Setting.PEERS_TLS_KEY);
        String authority = settings.text(Setting.PEERS_TLS_AUTHORITY);
        List<String> given = Stream.of(certificate, key, authority)
                .filter(path -> !path.isEmpty())
                .toList();
        if (given.size() % 3 != 0) {
            throw new SettingsException("peers.tls.certificate, peers.tls.key and peers.tls.authority go together");
        }
        return given.isEmpty()
                ? Optional.empty()
                : Optional.of(new PeerTls(new TlsFiles(certificate, key), authority, names));
    }

    private static void add(String line, Map<String, Address> nodes) {
        Matcher parts = NODE.matcher(line);
        int port = parts.matches() ? Integer.parseInt(parts.group(3)) : 0;
        if (port == 0 || port > PORT_MAX) {
            throw new SettingsException("peers.nodes has " + line + ", which is not name=host:port");
        }
        String host = parts.group(2).replaceAll("[\\[\\]]", "");
        Address address = new Address(host, port);
        if (nodes.containsValue(address)) {
            throw new SettingsException("peers.nodes has " + host + ":" + port + " twice");
        }
        if (nodes.put(parts.group(1), address) != null) {
            throw new SettingsException("peers.nodes has " + parts.group(1) + " twice");
        }
    }
}
